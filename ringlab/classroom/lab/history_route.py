"""The requests of the lab's page (extensions/ringlab-autosave) that are not meant to write a notebook, and cannot.

POST ringlab/keep/PATH    a notebook: keep the file's text and this one, and say what the file holds
POST ringlab/list/PATH    a notebook: keep both too, and list the other versions
"""

import json
import os

from jupyter_client.jsonutil import json_default
from jupyter_server.auth.decorator import authorized
from jupyter_server.serverapp import ServerApp
from jupyter_server.services.contents.handlers import ContentsAPIHandler
from tornado.web import HTTPError, authenticated

from ..records.notebook_history import CHECKPOINTS
from ..records.notebook_snapshot import Json, Snapshot
from .contents_manager import HistoryContentsManager

ROUTE = "ringlab/(keep|list)/(.*)"


class HistoryHandler(ContentsAPIHandler):
    @authenticated
    @authorized
    async def post(self, action: str, path: str) -> None:
        manager: HistoryContentsManager = self.settings["contents_manager"]
        if await manager.dir_exists(path) or (not manager.allow_hidden and await manager.is_hidden(path)):
            raise HTTPError(404, "a folder or a hidden file has no history")
        shown = Snapshot.of(self.get_json_body())
        if shown.is_damaged:
            raise HTTPError(400, "the request holds no notebook")
        answer: Json = {}
        if action == "list":
            answer["versions"] = await manager.list_versions(path, shown)
        else:
            file, answer["problem"] = await manager.keep(path, shown)
            answer["sources"] = file.sources if file else None
        self.finish(json.dumps(answer, default=json_default))


def install(server: ServerApp) -> None:
    """Tell the page and the kernels of the history. With another contents manager, the page leaves saving alone."""
    manager = server.contents_manager
    if isinstance(manager, HistoryContentsManager):
        server.web_app.add_handlers(".*", [(f"{server.base_url}{ROUTE}", HistoryHandler)])
        server.web_app.settings["page_config_data"]["ringlabRoot"] = manager.root_dir
        os.environ[CHECKPOINTS] = getattr(manager.checkpoints, "checkpoint_dir", "")
