package dev.pileus.runtime.storage.ceph;

import static dev.pileus.runtime.storage.ceph.CephClient.RBD;

import dev.pileus.api.ApiException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// The RBD images of one OSD pool.
///
/// Clones have format 2, in which Ceph keeps a deleted snapshot or image in its trash for as long
/// as clones need it.
///
/// @param creation the options of `rbd` for new images
record RbdImages(CephClient client, String pool, List<String> creation) {
    private static final String QUIET = "--no-progress";

    /// The ID, size and parent of an RBD image, from `rbd info`.
    ///
    /// @param id stays the same when the image is renamed
    /// @param size in bytes
    /// @param parent `IMAGE@SNAPSHOT` for a clone, else empty
    record Info(String id, long size, String parent) {}

    List<String> names() {
        return client.query(RBD, "ls", pool).valueStream().map(JsonNode::asString).toList();
    }

    /// Returns the snapshots of all images that have some.
    Map<String, List<String>> allSnapshots() {
        return CephClient.parse(client.runLong(RBD, "ls", "--long", pool, "--format=json"))
                .valueStream()
                .filter(entry -> entry.has("snapshot"))
                .collect(
                        Collectors.groupingBy(
                                entry -> entry.required("image").asString(),
                                Collectors.mapping(
                                        entry -> entry.required("snapshot").asString(),
                                        Collectors.toList())));
    }

    /// Describes an image or `IMAGE@SNAPSHOT`; empty if the image does not exist.
    Optional<Info> info(String image) {
        return query(image, "info")
                .map(info -> {
                    var parent = info.path("parent");
                    return new Info(
                            info.required("id").asString(),
                            info.required("size").asLong(),
                            parent.isObject() && !parent.path("trash").asBoolean(false)
                                    ? parent.required("image").asString()
                                            + "@"
                                            + parent.required("snapshot").asString()
                                    : "");
                });
    }

    /// Describes an image; 404 if it does not exist.
    Info known(String image) {
        return info(image)
                .orElseThrow(() ->
                        new ApiException(
                                404, "The RBD image %s does not exist".formatted(spec(image))));
    }

    List<String> snapshots(String image) {
        return query(image, "snap", "ls").stream()
                .flatMap(JsonNode::valueStream)
                .map(snapshot -> snapshot.required("name").asString())
                .toList();
    }

    /// Counts an image's snapshots, including the deleted ones that its clones still need.
    int countSnapshots(String image) {
        return query(image, "snap", "ls", "--all").map(JsonNode::size).orElse(0);
    }

    /// Counts the images from which an image descends by cloning, including those in the trash.
    int countAncestors(String image) {
        int count = 0;
        var info = client.query(RBD, "info", spec(image));
        for (; info.has("parent"); count++) {
            var parent = info.required("parent");
            info =
                    client.query(
                            RBD,
                            "info",
                            "--pool=" + parent.required("pool").asString(),
                            "--image-id=" + parent.required("id").asString());
        }
        return count;
    }

    /// Returns the addresses of the clients that have an image open for writing. Ceph forgets one
    /// that has been silent for 30 s.
    List<String> watchers(String image) {
        return query(image, "status").stream()
                .flatMap(status -> status.required("watchers").valueStream())
                .map(watcher -> Blocklist.clientAddress(watcher.required("address").asString()))
                .distinct()
                .toList();
    }

    /// Returns the bytes allocated to an image with its snapshots, or to `IMAGE@SNAPSHOT`, without
    /// those shared with a clone's parent.
    long allocated(String image) {
        var entries = CephClient.parse(client.runLong(RBD, "du", spec(image), "--format=json"));
        return entries.required("images")
                .valueStream()
                .mapToLong(entry -> entry.required("used_size").asLong())
                .sum();
    }

    void create(String image, long bytes) {
        client.run(RBD, creating("create", spec(image), "--size", bytes + "B"));
    }

    /// Creates an RBD image as a copy-on-write clone of a snapshot.
    ///
    /// @param source `IMAGE@SNAPSHOT`
    void clone(String source, String image) {
        client.run(
                RBD, creating("clone", spec(source), spec(image), "--rbd_default_clone_format=2"));
    }

    /// Creates an RBD image as a full, independent copy of a snapshot.
    ///
    /// @param source `IMAGE@SNAPSHOT`
    void copy(String source, String image) {
        client.runLong(RBD, creating("cp", spec(source), spec(image), QUIET));
    }

    /// Resizes an image, unless it has that size, which `rbd` would refuse.
    void resize(String image, long bytes) {
        if (known(image).size() != bytes) {
            client.runLong(
                    RBD, "resize", spec(image), "--size", bytes + "B", "--allow-shrink", QUIET);
        }
    }

    void rename(String from, String to) {
        client.run(RBD, "rename", spec(from), spec(to));
    }

    /// Removes an image with its snapshots, or the rest of an interrupted removal, if it exists.
    void remove(String image) {
        try {
            if (!snapshots(image).isEmpty()) {
                client.runLong(RBD, "snap", "purge", spec(image), QUIET);
            }
            client.runLong(
                    RBD, "rm", spec(image), "--rbd_move_parent_to_trash_on_remove=true", QUIET);
        } catch (ApiException e) {
            if (e.status() == 503 || names().contains(image)) {
                throw e;
            }
        }
    }

    /// Takes a snapshot, unless it exists.
    void snapshot(String image, String snapshot) {
        var ended = client.attempt(RBD, "snap", "create", spec(image + "@" + snapshot), QUIET);
        if (!ended.errors().contains("(17) File exists")) {
            CephHost.output(RBD, ended);
        }
    }

    void renameSnapshot(String image, String from, String to) {
        client.run(RBD, "snap", "rename", spec(image + "@" + from), spec(image + "@" + to));
    }

    /// Removes a snapshot, if it exists.
    void removeSnapshot(String image, String snapshot) {
        if (snapshots(image).contains(snapshot)) {
            client.runLong(RBD, "snap", "rm", spec(image + "@" + snapshot), QUIET);
        }
    }

    /// Rolls an RBD image back to one of its snapshots.
    ///
    /// @param snapshot `IMAGE@SNAPSHOT`
    void rollBack(String snapshot) {
        client.runLong(RBD, "snap", "rollback", spec(snapshot), QUIET);
    }

    /// Returns the RADOS lock that records which member holds an RBD image. It is on the image's
    /// header object, so it survives a rename, is deleted with the image, and does not interfere
    /// with the feature `exclusive-lock`.
    RadosLock lock(String id) {
        return new RadosLock(client, pool, "rbd_header." + id, "pileus");
    }

    String spec(String image) {
        return pool + "/" + image;
    }

    private Optional<JsonNode> query(String image, String... command) {
        var ended =
                client.attempt(
                        RBD,
                        Stream.concat(Stream.of(command), Stream.of(spec(image), "--format=json"))
                                .toArray(String[]::new));
        // Recognizes a missing image by the message, since a missing pool, keyring or configuration
        // gives the same exit code.
        if (!ended.succeeded()
                && ended.errors()
                        .lines()
                        .anyMatch(
                                line -> line.matches("rbd: error opening image .*: \\(2\\) .*"))) {
            return Optional.empty();
        }
        return Optional.of(CephClient.parse(CephHost.output(RBD, ended)));
    }

    private String[] creating(String... arguments) {
        return Stream.concat(Stream.of(arguments), creation.stream()).toArray(String[]::new);
    }
}
