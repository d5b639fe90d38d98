"""The addresses for the Colab edition: where ringlab is installed from, and where the notebooks are published."""

import re
from dataclasses import dataclass, replace
from urllib.parse import SplitResult, parse_qs, quote, unquote, urlsplit

from packaging.utils import InvalidWheelFilename, parse_wheel_filename

from ...utils import validate
from ...verdicts import BadInput

MAX_LENGTH = 2000
FORMS = "give https://github.com/OWNER/REPOSITORY, or the https address of a ringlab wheel"
SSH = re.compile(r"(?:(?:git\+)?ssh://)?git@(?:ssh\.)?([\w.-]+)(?::\d+/|[:/])/?")
GITHUB = ("github.com", "www.github.com")
THIS_MACHINE = ("localhost", "127.0.0.1", "::1")
# What Git forbids in a branch name, and what pip would take for the end of one.
BAD_BRANCH = re.compile(r"[\s~^:?*\[\\@#%]|\.\.|//|^[-/.]|[/.]$")
BAD_FOLDER = re.compile(r"[#&\\]|; |(?:^|/)\.\.(?:/|$)")


@dataclass(frozen=True)
class GitHubFolder:
    """A folder in a repository on GitHub. An empty `branch` is the default branch, an empty `path` the root."""

    repository: str  # OWNER/NAME
    branch: str = ""
    path: str = ""

    def child(self, name: str) -> "GitHubFolder":
        return replace(self, path=f"{self.path}/{name}".strip("/"))

    def link(self, name: str) -> str:
        """Return the address that opens a file: a notebook in Colab, anything else on GitHub."""
        host = "colab.research.google.com/github" if name.endswith(".ipynb") else "github.com"
        branch = quote(self.branch or "HEAD", safe="")
        return f"https://{host}/{self.repository}/blob/{branch}/{quote(self.child(name).path)}"

    def __str__(self) -> str:
        branch = f"branch {self.branch}" if self.branch else "the default branch"
        return f"{self.path or 'the top folder'} on {branch} of github.com/{self.repository}"


@dataclass(frozen=True)
class Source:
    """Where ringlab is installed from."""

    requirement: str  # one argument for pip, always a URL
    project: GitHubFolder | None = None  # the folder with pyproject.toml, if it is on GitHub

    @property
    def is_local(self) -> bool:
        url = urlsplit(self.requirement)
        return url.scheme.endswith("file") or url.hostname in THIS_MACHINE

    @property
    def home(self) -> str:
        """The repository's web address, or "" for a wheel or a repository on this machine."""
        if project := self.project:
            inside = f"/tree/{quote(project.branch or 'HEAD')}/{quote(project.path)}".rstrip("/")
            return f"https://github.com/{project.repository}{inside if project.branch or project.path else ''}"
        if self.is_local or not self.requirement.startswith("git+"):
            return ""
        return re.split("[@#]", self.requirement.removeprefix("git+"))[0]


def source(address: str, branch: str = "") -> Source:
    """Read the address of a repository or a wheel. Raises `BadInput` for one that Colab could not install."""
    url = _split(address)
    if url.path.endswith(".whl"):
        if branch:
            raise BadInput("--branch is for a repository, and this is a wheel", "leave it out")
        return Source(_wheel(url))
    if url.hostname in GITHUB:
        project = github_folder(address, branch)
        if "/tree/" in url.path and project.path.rpartition("/")[2] in ("notebooks", "colab"):
            raise BadInput(f"{project} holds lessons, not the project", "give the folder that has pyproject.toml")
        return Source(_git(f"https://github.com/{project.repository}.git", project.branch, project.path), project)
    path, _, named = url.path.partition("@")
    if not (path.rstrip("/").endswith(".git") or address.strip().startswith("git+")):
        raise BadInput(f"{validate.shown(address)} is neither a Git repository nor a wheel", FORMS)
    clone = f"{url.scheme}://{url.netloc}{_quoted(path)}"
    return Source(_git(clone, _branch(unquote(named), branch), _folder(_subdirectory(url))))


def github_folder(address: str, branch: str = "") -> GitHubFolder:
    """Read a GitHub address as a browser, Git or pip writes it.

    In ``/tree/a/b`` the branch is ``a``, unless `branch` says that it is ``a/b``.
    """
    url = _split(address)
    found = re.fullmatch(r"/([A-Za-z0-9-]+/[\w.-]+?)(?:\.git)?(?:@(.+?)|/tree/(.+?))?/*", url.path, re.ASCII)
    if url.hostname not in GITHUB or not found:
        raise BadInput(
            f"{validate.shown(address)} is not a repository or folder on GitHub",
            "give https://github.com/OWNER/REPOSITORY, optionally followed by /tree/BRANCH/FOLDER",
        )
    repository, named, tree = found.groups("")
    path = _subdirectory(url)
    if branch and f"{unquote(tree)}/".startswith(f"{branch}/"):
        path = unquote(tree).removeprefix(branch)
    elif tree:
        named, _, path = tree.partition("/")
        path = unquote(path)
    return GitHubFolder(repository, _branch(unquote(named), branch), _folder(path))


def _split(address: str) -> SplitResult:
    text = address.strip()
    if len(text) > MAX_LENGTH or not text.isprintable():
        raise BadInput(f"an address is one line of at most {MAX_LENGTH:,} printable characters", FORMS)
    if ssh := SSH.match(text):  # Colab has no SSH keys, but can read a public repository over https
        text = f"https://{ssh[1]}/{text[ssh.end() :]}"
    if text.lower().startswith(tuple(f"{host}/" for host in GITHUB)):
        text = f"https://{text}"
    try:
        url = urlsplit(text.removeprefix("git+"))
        _ = url.port
    except ValueError as error:
        raise BadInput(f"the address cannot be read: {error}", FORMS) from None
    if "@" in url.netloc:  # the message must not repeat it
        raise BadInput(
            "the address has a user name or token, which every notebook would publish",
            "use a public repository or wheel",
        )
    on_the_web = url.scheme in ("http", "https") and re.fullmatch(r"[\w.:-]+", url.hostname or "")
    if not (on_the_web or (url.scheme == "file" and url.path.startswith("/"))):
        raise BadInput(f"{validate.shown(address)} is not an address that Colab can download from", FORMS)
    return url


def _wheel(url: SplitResult) -> str:
    name = unquote(url.path.rpartition("/")[2])
    try:
        project = parse_wheel_filename(name)[0]
    except InvalidWheelFilename:
        project = None
    if project != "ringlab":
        raise BadInput(
            f"{validate.shown(name)} is not the file name of a ringlab wheel",
            "keep the name that it was built with: ringlab-VERSION-py3-none-any.whl",
        )
    path = url.path
    if url.hostname in GITHUB:  # /blob/ is the page about the file
        path = re.sub(r"^(/[^/]+/[^/]+)/blob/", r"\1/raw/", path)
    return url._replace(path=_quoted(path), query=_quoted(url.query), fragment=_quoted(url.fragment)).geturl()


def _quoted(text: str) -> str:
    return quote(text, safe="/%:=&+,~")


def _git(clone: str, branch: str, folder: str) -> str:
    return f"git+{clone}" + (f"@{branch}" if branch else "") + (f"#subdirectory={folder}" if folder else "")


def _subdirectory(url: SplitResult) -> str:
    return parse_qs(url.fragment.replace("+", "%2B")).get("subdirectory", [""])[0]


def _branch(named: str, option: str) -> str:
    if named and option and named != option:
        raise BadInput(f"the address names branch {named!r}, but --branch names {option!r}", "give one of them")
    branch = named or option
    if BAD_BRANCH.search(branch) or not branch.isprintable():
        raise BadInput(
            f"pip cannot install from a branch called {validate.shown(branch)}", "use another branch or a tag"
        )
    return branch


def _folder(path: str) -> str:
    if BAD_FOLDER.search(path) or not path.isprintable():
        raise BadInput(f"a folder called {validate.shown(path)} cannot be part of the address", "rename the folder")
    return path.strip("/")
