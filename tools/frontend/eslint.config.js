// What eslint looks at: the browser's scripts as modules, and their tools and tests.

import js from "@eslint/js";
import globals from "globals";

const rules = {
  ...js.configs.recommended.rules,
  "no-var": "error",
  "prefer-const": "error",
  eqeqeq: ["error", "always", { null: "ignore" }],
  "no-shadow-restricted-names": "error",
  "no-use-before-define": ["error", { functions: false, variables: false }],
};

export default [
  { ignores: ["ringlab/views/built/"] }, // made from the others
  { files: ["ringlab/**/*.js"], languageOptions: { globals: globals.browser }, rules },
  { files: ["{tests,tools}/**/*.js"], languageOptions: { globals: globals.node }, rules },
];
