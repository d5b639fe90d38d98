# Publishes the course as a web book, with the manual under manual/ and the deck under lecture/.
# Colab opens notebooks only from a repository, so the book's Colab edition is committed to the branch colab-edition.
# To switch it on, choose "GitHub Actions" as the source under Settings > Pages. Until then it only builds.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
          cache: pip
          cache-dependency-path: constraints.txt
      - run: python -m pip install -c constraints.txt -e ".[docs,media]"
      - uses: quarto-dev/quarto-actions/setup@v2
        with:
          version: "1.9.38"
      # The manual and the deck come first: the book links to them if they are there.
      - run: sphinx-build -d build/doctrees docs build/site/manual -A book=../index.html
      - run: python lecture/build.py -o build/site/lecture
      - run: >-
          ringlab export --colab "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" -o build/colab --book build/site
          --published "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/tree/colab-edition/colab"
      - uses: actions/upload-artifact@v7
        with:
          name: colab
          path: build/colab
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/site

  colab:
    needs: build
    if: github.event.repository.has_pages
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
      - name: Switch to the branch colab-edition
        run: |
          if git fetch origin colab-edition:colab-edition; then
            git switch colab-edition
          else
            git switch --orphan colab-edition
          fi
          git rm -rq --ignore-unmatch colab
      - uses: actions/download-artifact@v7
        with:
          name: colab
          path: colab
      - name: Commit the notebooks, if they have changed
        run: |
          git add colab
          git diff --cached --quiet ||
            git -c user.name="$GITHUB_ACTOR" -c user.email="$GITHUB_ACTOR_ID+$GITHUB_ACTOR@users.noreply.github.com" \
              commit -m "Export the Colab edition of $GITHUB_SHA"
          git push origin colab-edition

  deploy:
    needs: [build, colab]
    if: github.event.repository.has_pages
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    steps:
      - id: publish
        uses: actions/deploy-pages@v5
