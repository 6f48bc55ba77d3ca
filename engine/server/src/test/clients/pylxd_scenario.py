"""Leads a container through its life with pylxd. Arguments: SOCKET MEMBER."""

import json
import sys
import threading
import unittest
from urllib.parse import quote

import pylxd
from ws4py.client import WebSocketBaseClient

check = unittest.TestCase()


class Events(WebSocketBaseClient):
    started = threading.Event()

    def received_message(self, message):
        if json.loads(message.data)["metadata"].get("action") == "instance-started":
            self.started.set()


def create(client, member):
    client.profiles.create("web", config={"user.role": "web"})
    source = {"type": "image", "alias": "busybox"}
    wanted = {"name": "c1", "source": source, "profiles": ["default", "web"]}
    client.containers.create(wanted, wait=True, target=member)
    check.assertEqual([each.name for each in client.containers.all()], ["c1"])
    container = client.containers.get("c1")
    check.assertEqual(container.location, member)
    check.assertEqual(container.expanded_config["user.role"], "web")
    return container


def start(client, container):
    events = client.events(websocket_client=Events)
    events.connect()
    threading.Thread(target=events.run, daemon=True).start()
    container.start(wait=True)
    check.assertTrue(events.started.wait(60))
    events.close()
    check.assertEqual(container.state().status, "Running")


def execute(container):
    # pylxd can lose output that arrives while it connects, or as the command exits. So the command
    # waits until each line is acknowledged.
    script = """
        echo $WORD $(wc -c); until [ -e /root/out ]; do sleep 0.1; done
        echo err >&2; until [ -e /root/err ]; do sleep 0.1; done
        exit 3
    """
    result = container.execute(
        ["sh", "-c", script],
        environment={"WORD": "read"},
        # Sent as one message before the outputs connect, so it must fit into the socket's buffer.
        stdin_payload=bytes(150_000),
        stdout_handler=lambda line: container.files.put("/root/out", line),
        stderr_handler=lambda line: container.files.put("/root/err", line),
    )
    check.assertEqual(result, (3, "read 150000\n", "err\n"))


def snapshot_and_restore(container):
    container.files.put("/root/note", b"before", mode=0o640)
    container.snapshots.create("s1", wait=True)
    check.assertEqual([each.name for each in container.snapshots.all()], ["s1"])
    container.files.delete("/root/note")
    container.restore_snapshot("s1", wait=True)
    check.assertEqual(container.files.get("/root/note"), b"before")
    container.snapshots.get("s1").delete(wait=True)


def change(client, container):
    container.freeze(wait=True)
    check.assertEqual(container.status, "Frozen")
    container.unfreeze(wait=True)
    container.stop(wait=True)
    container.config = {**container.config, "user.note": "saved"}
    container.save(wait=True)
    container.rename("c2", wait=True)
    check.assertFalse(client.containers.exists("c1"))
    check.assertEqual(client.containers.get("c2").config["user.note"], "saved")


def publish_and_upload(client, container):
    image = container.publish(wait=True)
    fingerprint, tarball = image.fingerprint, image.export().read()
    image.delete(wait=True)
    # pylxd sends the tarball without a content type.
    check.assertEqual(client.images.create(tarball).fingerprint, fingerprint)


def main(socket, member):
    client = pylxd.Client(endpoint="http+unix://" + quote(socket, safe=""))
    container = create(client, member)
    start(client, container)
    execute(container)
    snapshot_and_restore(container)
    change(client, container)
    publish_and_upload(client, container)
    container.delete(wait=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
