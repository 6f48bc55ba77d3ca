package dev.pileus.model.cluster.live;

import dev.pileus.model.cluster.ApiObserver;
import dev.pileus.model.cluster.ClusterImageDraft;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Repeater;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.Trouble.TroubleException;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.live.LiveCluster.LinkWatch;
import dev.pileus.model.cluster.state.HiddenOutages;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Polls each part of the cluster image at its own interval and on its own thread, so that a part
/// that hangs or fails delays no other.
final class Readers implements AutoCloseable {
    private static final Duration NEVER = Duration.ofDays(365);

    /// The minimum time for which the other parts of the cluster image wait for the first member
    /// list. They are read afterwards in any case, since they may be readable when the members are
    /// not.
    private static final Duration LEAST_HEAD_START = Duration.ofSeconds(1);

    private final ClusterSource source;
    private final ClusterImageHolder holder;
    private final Intervals intervals;
    private final LinkWatch link;
    private final MemberObservations members = new MemberObservations();
    private final OperationBook operations;
    private final InstanceReader instances;
    private final Map<Part, Repeater> parts = new EnumMap<>(Part.class);
    private final Map<ApiObserver, Repeater> observers = new HashMap<>();
    private final LoadWatch watch;
    private final Repeater load;
    private final Repeater loadNews;
    private final Repeater direct;
    private final Set<Part> unread = ConcurrentHashMap.newKeySet();
    private final CountDownLatch firstRound = new CountDownLatch(Part.values().length);

    Readers(
            ClusterSource source,
            ClusterImageHolder holder,
            Intervals intervals,
            LinkWatch link,
            OperationBook operations,
            InstanceReader instances) {
        this.source = source;
        this.holder = holder;
        this.intervals = intervals;
        this.link = link;
        this.operations = operations;
        this.instances = instances;
        loadNews =
                new Repeater(
                        "load-news",
                        NEVER,
                        intervals.gap(),
                        () -> holder.change(this::publishMembers));
        watch = new LoadWatch(source, holder, members, intervals.loadTimeout(), loadNews::ask);
        load = new Repeater("load", intervals.load(), intervals.gap(), watch::ask);
        var asker = new DirectWatch(source, holder, members, intervals.loadTimeout());
        // Republishes the members after each round of direct probes. Reachability depends on the
        // age of the last answer, so it must be recomputed even while all requests hang.
        direct =
                new Repeater(
                        "direct",
                        intervals.load(),
                        intervals.gap(),
                        () -> {
                            asker.ask();
                            loadNews.ask();
                        });
        addParts();
        for (var run : ObserverRun.all(source, holder, intervals.loadTimeout())) {
            observers.put(run.observer(), new Repeater("observer", NEVER, intervals.gap(), run));
        }
    }

    private void publishMembers(ClusterImageDraft draft) {
        var threshold = HiddenOutages.threshold(holder.image().server());
        var images = members.publish(draft, holder.time().instant(), threshold);
        if (images.stream().anyMatch(this::answersAgain)) {
            // A daemon raises and resolves its warnings when it starts, and no event reports that.
            ask(Part.WARNINGS);
        }
    }

    private boolean answersAgain(MemberImage member) {
        return member.answers()
                && holder.image()
                        .member(member.name())
                        .filter(before -> before.reachability().hasFailed())
                        .isPresent();
    }

    private void addParts() {

        add(Part.MEMBERS, intervals::members, this::readMembers, this::membersUnread);
        add(Part.INSTANCES, instances::untilNextList, instances::read, (draft, trouble) -> {});
        add(Part.OPERATIONS, this::readOperations);
        for (var part : EnumSet.complementOf(EnumSet.copyOf(parts.keySet()))) {
            add(part, () -> PartReads.fetch(source, part));
        }
    }

    private void add(Part part, Supplier<Consumer<ClusterImageDraft>> read) {
        add(part, intervals::rest, read, (draft, trouble) -> {});
    }

    private void add(
            Part part,
            Supplier<Duration> interval,
            Supplier<Consumer<ClusterImageDraft>> read,
            BiConsumer<ClusterImageDraft, Trouble> failed) {
        var reader = new PartReader(holder, part, read, failed, () -> attempted(part));
        unread.add(part);
        parts.put(part, new Repeater(part.name(), interval, intervals.gap(), reader));
    }

    private void attempted(Part part) {
        boolean first = unread.remove(part);
        observers.forEach((observer, repeater) -> {
            if (observer.needs().contains(part)
                    || (first && (part == Part.SERVER || part == Part.MEMBERS))) {
                repeater.ask();
            }
        });
        if (first) {
            firstRound.countDown();
            if (part == Part.MEMBERS && intervals.headStart().isZero()) {
                readRest();
            }
        }
    }

    private Consumer<ClusterImageDraft> readMembers() {
        // A change in the member list triggers a reread of the instances, except at the first list:
        // the initial read of the instances is scheduled anyway.
        var first = unread.contains(Part.MEMBERS);
        var turned = members.seen(source.members(), holder.time().instant());
        if (turned && !first) {
            // Reads the instances again, since an instance's status follows that of its member.
            askAllInstances();
            load.ask();
            observers.values().forEach(Repeater::ask);
        }
        if (holder.image().link() instanceof Link.Interrupted) {
            askAll();
        }
        return draft -> {
            publishMembers(draft);
            link.readable(draft);
        };
    }

    private void membersUnread(ClusterImageDraft draft, Trouble trouble) {
        if (link.unreadable(draft, trouble)) {
            members.outdate();
            publishMembers(draft);
            if (trouble instanceof Trouble.NoLeader) {
                // Until they are probed, members that had stopped answering look merely unknown.
                direct.ask();
            }
        } else {
            ask(Part.MEMBERS);
        }
    }

    private Consumer<ClusterImageDraft> readOperations() {
        var asked = holder.time().instant();
        var listed = source.operations();
        // A list omits the operations of a member that does not answer. Asks that member before
        // they are dropped, or it would seem idle, and safe to reboot, until its next ping.
        for (var member : operations.membersOmitted(listed, asked)) {
            if (holder.image().member(member).filter(MemberImage::answers).isPresent()
                    && !watch.ping(member)) {
                holder.change(this::publishMembers);
            }
        }
        operations.listed(listed, asked, holder.time().instant());
        return draft -> draft.operations(operations.operations(holder.time().instant()));
    }

    /// Starts polling the member list at once, and the other collections later. They wait for
    /// [Intervals#headStart] if it is set; otherwise for the first member list, but at most a
    /// second.
    void start() {
        var pause = Collections.max(List.of(LEAST_HEAD_START, intervals.headStart()));
        parts.forEach((part, reader) -> reader.start(part == Part.MEMBERS ? Duration.ZERO : pause));
        load.start(pause);
        direct.start(pause.plus(intervals.load()));
        loadNews.start();
        observers.values().forEach(Repeater::start);
    }

    /// Requests an immediate read of the members' load and of the parts of the cluster image that
    /// have not been read yet.
    void readRest() {
        unread.forEach(this::ask);
        load.ask();
    }

    void ask(Part part) {
        var reader = parts.get(part);
        if (reader != null) {
            reader.ask();
        }
    }

    /// Rereads all collections (instances, pools and so on) and the members' load after the event
    /// stream has connected, since changes were missed. Skips the member list during its first
    /// read, because its next poll follows soon.
    void catchUp() {
        instances.nameAll();
        parts.forEach((part, reader) -> {
            if (part != Part.MEMBERS || !unread.contains(part)) {
                reader.askAgain();
            }
        });
        load.askAgain();
    }

    void askAll() {
        instances.nameAll();
        parts.values().forEach(Repeater::ask);
        load.ask();
    }

    private void askAllInstances() {
        instances.nameAll();
        ask(Part.INSTANCES);
    }

    /// Waits until the first read of every part has succeeded or failed; returns false on timeout.
    boolean awaitFirst(Duration limit) throws InterruptedException {
        return firstRound.await(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        parts.values().forEach(Repeater::close);
        load.close();
        direct.close();
        loadNews.close();
        observers.values().forEach(Repeater::close);
    }

    /// Reads one part of the cluster image and stores it. On failure it records the reason and
    /// keeps the last known values.
    private static final class PartReader implements Runnable {
        private final ClusterImageHolder holder;
        private final Part part;
        private final Supplier<Consumer<ClusterImageDraft>> read;
        private final BiConsumer<ClusterImageDraft, Trouble> failed;
        private final Runnable done;

        /// Creates the reader for one part of the cluster image.
        ///
        /// @param read blocks, and returns the change to apply to the next image
        /// @param failed applies further changes after a failed read
        /// @param done called after every attempt
        PartReader(
                ClusterImageHolder holder,
                Part part,
                Supplier<Consumer<ClusterImageDraft>> read,
                BiConsumer<ClusterImageDraft, Trouble> failed,
                Runnable done) {
            this.holder = holder;
            this.part = part;
            this.read = read;
            this.failed = failed;
            this.done = done;
        }

        @Override
        public void run() {
            try {
                var change = read.get();
                holder.change(draft -> {
                    change.accept(draft);
                    draft.read(part);
                });
            } catch (TroubleException failure) {
                if (Thread.currentThread().isInterrupted()) {
                    return; // closed
                }
                var trouble = failure.trouble();
                holder.change(draft -> {
                    draft.unread(part, trouble);
                    failed.accept(draft, trouble);
                });
            }
            done.run();
        }
    }
}
