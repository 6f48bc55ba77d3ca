package dev.pileus.domain.images;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.base.TimeSlice;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.Parallel;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.images.ImageFiles.ImageFile;
import dev.pileus.domain.images.ImageFiles.ImageLocks;
import dev.pileus.domain.images.ImageFiles.ImageUpload;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replicates image files to `cluster.images_minimal_replica` members (all if it is -1), and to any
/// member that needs them. Thread-safe.
public final class ImageCopies {
    private static final Logger LOG = LoggerFactory.getLogger(ImageCopies.class);
    private static final int EVERYWHERE = -1;

    private final Database database;
    private final ThisMember here;
    private final ImageFiles files;
    private final Peers peers;
    private final ConfigValues settings;
    private final ImageLocks locks = new ImageLocks();
    private final AtomicBoolean repairing = new AtomicBoolean();

    /// Creates the service for this member.
    ///
    /// @param settings the cluster's configuration
    public ImageCopies(
            Database database,
            ThisMember here,
            ImageFiles files,
            Peers peers,
            ConfigValues settings) {
        this.database = database;
        this.here = here;
        this.files = files;
        this.peers = peers;
        this.settings = settings;
    }

    /// Moves an upload into this member's image store and runs the callback that records it in the
    /// database. If that fails, deletes the files unless another image uses them.
    void keep(ImageUpload upload, String fingerprint, Runnable noting) {
        locks.with(
                fingerprint,
                () -> {
                    if (files.has(fingerprint)) {
                        requireAlike(upload, fingerprint);
                    } else {
                        files.keep(upload, fingerprint);
                    }
                    try {
                        noting.run();
                    } catch (RuntimeException e) {
                        deleteUnlessUsed(fingerprint);
                        throw e;
                    }
                });
    }

    /// Rejects an upload that is split differently from the stored image. The fingerprint covers
    /// only the concatenated files, so the same bytes split elsewhere are a different image.
    private void requireAlike(ImageUpload upload, String fingerprint) {
        var there = files.files(fingerprint);
        if (there.size() != (upload.split() ? 2 : 1)
                || there.getFirst().size() != upload.metadata().toFile().length()) {
            throw new ApiException(
                    409, "This server has an image of the same fingerprint in other parts");
        }
    }

    /// Ensures that this member has an image's files, fetching them from another member if needed.
    ///
    /// @throws ApiException 404 if the image does not exist or no reachable member has it
    public void requireHere(String fingerprint) {
        locks.with(
                fingerprint,
                () -> {
                    var holders = database.readLatest(ImageCopies::holders).get(fingerprint);
                    if (holders == null) {
                        throw new ApiException(404, "Image not found");
                    }
                    if (!files.has(fingerprint)) {
                        fetch(fingerprint, holders);
                    }
                    if (!holders.contains(here.id())) {
                        database.change(reader -> ImagesRepository.arrived(fingerprint, here.id()));
                    }
                });
    }

    private void fetch(String fingerprint, Set<Long> holders) {
        var faults = new ArrayList<String>();
        for (var member : peers.online()) {
            if (holders.contains(member.id())) {
                try {
                    take(member, fingerprint);
                    return;
                } catch (ApiException e) {
                    faults.add(member.name() + ": " + e.text());
                }
            }
        }
        throw new ApiException(
                404,
                "Image \"%s\" lies on no member that can be reached%s"
                        .formatted(
                                fingerprint,
                                faults.isEmpty() ? "" : " (" + String.join("; ", faults) + ")"));
    }

    private void take(Member from, String fingerprint) {
        var upload = files.expect();
        try {
            var filled = take(from, fingerprint, upload);
            var came = files.fingerprint(filled);
            if (!came.equals(fingerprint)) {
                throw new ApiException(
                        500,
                        "fingerprints don't match, got %s expected %s"
                                .formatted(came, fingerprint));
            }
            files.keep(filled, fingerprint);
        } finally {
            files.giveUp(upload);
        }
    }

    private ImageUpload take(Member from, String fingerprint, ImageUpload into) {
        if (!take(from, fingerprint, ImageFile.METADATA, into.metadata())) {
            throw new ApiException(404, "Image not found");
        }
        return into.with(take(from, fingerprint, ImageFile.ROOTFS, into.rootfs()));
    }

    private boolean take(Member from, String fingerprint, String part, Path into) {
        return peers.fetch(
                from,
                new Read(fingerprint, part),
                body -> Files.copy(TimeSlice.reading(body), into));
    }

    /// Registers the handlers for other members' requests to fetch, delete and read image files.
    public void answer(MessageHandlers handlers) {
        handlers.on(
                        Fetch.class,
                        (message, stream) -> {
                            requireHere(message.fingerprint());
                            return new Done();
                        })
                .on(
                        Forget.class,
                        (message, stream) -> {
                            forget(message.fingerprint());
                            return new Done();
                        })
                .on(Read.class, (message, stream) -> read(message));
    }

    private Message.Content read(Read wanted) {
        var present = files.fingerprints().contains(wanted.fingerprint());
        var file =
                (present ? files.files(wanted.fingerprint()) : List.<ImageFile>of())
                        .stream()
                                .filter(one -> one.part().equals(wanted.part()))
                                .findFirst()
                                .orElseThrow(() -> new ApiException(404, "Image not found"));
        return output -> Files.copy(file.path(), output);
    }

    /// Asks a member to fetch its own copy of an image.
    @JsonTypeName("ImageCopies.Fetch")
    record Fetch(String fingerprint) implements Message.Command {
        @Override
        public Duration timeout() {
            return Duration.ofHours(1);
        }
    }

    /// Asks a member to delete the files of a deleted image.
    @JsonTypeName("ImageCopies.Forget")
    record Forget(String fingerprint) implements Message.Command {
        @Override
        public Duration timeout() {
            return GLANCE;
        }
    }

    /// Asks for one of the files of an image.
    @JsonTypeName("ImageCopies.Read")
    record Read(String fingerprint, String part) implements Message<Message.Content> {
        @Override
        public Class<Message.Content> answer() {
            return Message.Content.class;
        }
    }

    /// Copies a new image to the required number of members. [#repair] later makes up for failed
    /// copies.
    ///
    /// @param progress receives status messages for users
    void spread(String fingerprint, Consumer<String> progress) {
        copy(
                fingerprint,
                missing(Set.of(fingerprint)).getOrDefault(fingerprint, List.of()),
                progress);
    }

    /// Copies every under-replicated image to more members, as needed after joins, removals and
    /// outages. Called on the leader; works in the background and returns at once.
    public void repair() {
        if (repairing.compareAndSet(false, true)) {
            Thread.ofVirtual()
                    .name("image-copies")
                    .start(() -> {
                        try {
                            missing(Set.of())
                                    .forEach((image, lacking) -> copy(image, lacking, text -> {}));
                        } catch (RuntimeException e) {
                            LOG.warn("Cannot look after images: {}", e.getMessage());
                        } finally {
                            repairing.set(false);
                        }
                    });
        }
    }

    /// Copies the images that only the leaving member has to another member.
    public void rescue(Member leaving) {
        var heirs = peers.online().stream().filter(member -> member.id() != leaving.id()).toList();
        database.readLatest(ImageCopies::holders)
                .forEach((fingerprint, holders) -> {
                    if (holders.equals(Set.of(leaving.id()))) {
                        if (leaving.id() != here.id()) {
                            copyHere(fingerprint);
                        } else if (!heirs.isEmpty()) {
                            copy(fingerprint, List.of(heirs.getFirst()), text -> {});
                        }
                    }
                });
    }

    private void copy(String fingerprint, List<Member> targets, Consumer<String> progress) {
        progress.accept(
                targets.stream()
                        .map(Member::name)
                        .collect(Collectors.joining(", ", "Copying the image to ", "")));
        if (targets.stream().anyMatch(member -> member.id() == here.id())) {
            copyHere(fingerprint);
        }
        var others = targets.stream().filter(member -> member.id() != here.id()).toList();
        Parallel.map(others, member -> copyThere(fingerprint, member));
    }

    private boolean copyThere(String fingerprint, Member member) {
        try {
            peers.ask(member, new Fetch(fingerprint));
            return true;
        } catch (ApiException e) {
            LOG.warn("Cannot copy image {} to {}: {}", fingerprint, member.name(), e.text());
            return false;
        }
    }

    private void copyHere(String fingerprint) {
        try {
            requireHere(fingerprint);
        } catch (ApiException e) {
            LOG.warn("Cannot copy image {} to this member: {}", fingerprint, e.text());
        }
    }

    /// Returns the members that need a copy, by fingerprint. Prefers those with the fewest images.
    ///
    /// @param only the fingerprints to consider; empty for all
    private Map<String, List<Member>> missing(Set<String> only) {
        var present = present();
        var wanted = settings.number("cluster.images_minimal_replica");
        var missing = new TreeMap<String, List<Member>>();
        var holders = database.readLatest(ImageCopies::holders);
        holders.forEach((fingerprint, having) -> {
            var lacking =
                    wanted == EVERYWHERE ? present.size() : Math.max(0, wanted - having.size());
            var chosen =
                    present.stream()
                            .filter(member -> !having.contains(member.id()))
                            .sorted(Comparator.comparingLong(member -> load(holders, member)))
                            .limit(lacking)
                            .toList();
            if (!chosen.isEmpty() && (only.isEmpty() || only.contains(fingerprint))) {
                missing.put(fingerprint, chosen);
            }
        });
        return missing;
    }

    private static long load(Map<String, Set<Long>> holders, Member member) {
        return holders.values().stream().filter(having -> having.contains(member.id())).count();
    }

    private List<Member> present() {
        var present = new ArrayList<>(peers.online());
        database.read(MembersReader::all).stream()
                .filter(member -> member.id() == here.id())
                .forEach(present::add);
        present.sort(Comparator.comparingLong(Member::id));
        return present;
    }

    /// Deletes a deleted image's files on all online members. Offline members keep them, and list
    /// them as [#unknown].
    void forgetEverywhere(StoredImage image) {
        forget(image.fingerprint());
        var holders =
                peers.online().stream()
                        .filter(member -> image.members().contains(member.id()))
                        .toList();
        var done = peers.askAll(holders, new Forget(image.fingerprint())).keySet();
        holders.stream()
                .filter(member -> !done.contains(member.id()))
                .forEach(member ->
                        LOG.warn("Image {} may stay on {}", image.fingerprint(), member.name()));
    }

    /// Deletes this member's files of an image, unless the database still lists it as a holder.
    public void forget(String fingerprint) {
        locks.with(fingerprint, () -> deleteUnlessUsed(fingerprint));
    }

    private void deleteUnlessUsed(String fingerprint) {
        var holders = database.readLatest(ImageCopies::holders);
        if (!holders.getOrDefault(fingerprint, Set.of()).contains(here.id())) {
            files.delete(fingerprint);
        }
    }

    /// Records this member as a holder of the known images whose files it has, so that their
    /// deletion reaches it. Call once, at startup.
    public void tidy() {
        for (var image : files.fingerprints()) {
            if (files.has(image) && database.readLatest(ImageCopies::holders).containsKey(image)) {
                copyHere(image);
            }
        }
    }

    /// Returns the fingerprints of the local files that belong to no image. They may be newer than
    /// the database, and the only copy of a published instance.
    public List<String> unknown() {
        var present = files.fingerprints();
        var known = database.readLatest(ImageCopies::holders).keySet();
        return present.stream().filter(image -> !known.contains(image)).sorted().toList();
    }

    /// Deletes the local files of the cluster's images, because this member is leaving it.
    void leave() {
        database.read(ImageCopies::holders).keySet().forEach(files::delete);
    }

    /// Returns the IDs of the members that hold each image, by fingerprint.
    static Map<String, Set<Long>> holders(Reader reader) {
        var holders = new HashMap<String, Set<Long>>();
        // Uses a single select, since an import may replace an image's row between two.
        reader.select(
                        """
                        SELECT i.fingerprint, n.node_id FROM images i
                        LEFT JOIN images_nodes n ON n.image_id = i.id\
                        """)
                .forEach(row -> {
                    var members =
                            holders.computeIfAbsent(row.text("fingerprint"), _ -> new HashSet<>());
                    row.optionalNumber("node_id").ifPresent(members::add);
                });
        return holders;
    }
}
