package dev.pileus.model.cluster.state;

import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The progress of a rolling maintenance, as its console publishes it in the profile that locks the
/// cluster.
///
/// @param holder the user and the computer of that console
/// @param members the members whose turn it is; empty between turns
/// @param done the members whose turn has ended; empty if an earlier release runs it
/// @param waiting the members whose turn has not begun; likewise
/// @param position the number of members whose turn has begun
/// @param since when this progress was reached, by that console's clock
/// @param until the time limit of the stage, after which that console may be gone
public record RunProgress(
        String holder,
        Stage stage,
        List<String> members,
        List<String> done,
        List<String> waiting,
        int position,
        int total,
        boolean paused,
        Instant since,
        Instant until) {
    public static final String PROFILE = "pileus-rolling-maintenance";
    public static final String HOLDER = "user.pileus.holder";

    /// The prefix of the profile's keys, with the version of their format.
    private static final String KEY = "user.pileus.progress.v1.";

    private static final int NAMED = 3;
    private static final int LISTED = 30;

    public RunProgress {
        members = List.copyOf(members);
        done = List.copyOf(done);
        waiting = List.copyOf(waiting);
    }

    /// What the run is doing.
    public enum Stage {
        /// The profile tells no progress that this version can read.
        UNKNOWN,
        CHECK,
        BACKUP,
        DOWNLOAD,
        UPDATE,
        NEXT_TURN,
        EVACUATE,
        REBOOT,
        COMMAND,
        RESTORE,
        SETTLE;

        /// Returns whether the members in turn may go down at any moment.
        public boolean stopsHost() {
            return this == REBOOT || this == COMMAND;
        }

        /// Returns whether the daemon of any member may go down at any moment.
        public boolean concernsAll() {
            return this == UPDATE || this == UNKNOWN;
        }
    }

    /// Finds the profile with which a run locks the cluster.
    public static Optional<Profile> lockIn(ClusterImage image) {
        return image.definitions().profile(Project.DEFAULT, PROFILE);
    }

    /// Finds the run among the profiles of the default project.
    public static Optional<RunProgress> among(List<Profile> profiles) {
        return profiles.stream()
                .filter(profile -> profile.name().equals(PROFILE))
                .findFirst()
                .map(RunProgress::of);
    }

    static RunProgress of(Profile lock) {
        var holder = lock.config().getOrDefault(HOLDER, "?");
        UnaryOperator<String> value = key -> lock.config().getOrDefault(KEY + key, "");
        try {
            return new RunProgress(
                    holder,
                    Stage.valueOf(value.apply("stage")),
                    names(value.apply("members")),
                    names(value.apply("done")),
                    names(value.apply("waiting")),
                    Integer.parseInt(value.apply("position")),
                    Integer.parseInt(value.apply("total")),
                    Boolean.parseBoolean(value.apply("paused")),
                    Instant.parse(value.apply("since")),
                    Instant.parse(value.apply("until")));
        } catch (IllegalArgumentException | DateTimeException unreadable) {
            return new RunProgress(
                    holder,
                    Stage.UNKNOWN,
                    List.of(),
                    List.of(),
                    List.of(),
                    0,
                    0,
                    false,
                    Instant.EPOCH,
                    Instant.MAX);
        }
    }

    private static List<String> names(String joined) {
        return Stream.of(joined.split("/")).filter(name -> !name.isEmpty()).toList();
    }

    /// Returns the profile's keys. Members are joined by a slash, which no name can contain.
    public Map<String, String> config() {
        return Map.of(
                HOLDER,
                holder,
                KEY + "stage",
                stage.name(),
                KEY + "members",
                String.join("/", members),
                KEY + "done",
                String.join("/", done),
                KEY + "waiting",
                String.join("/", waiting),
                KEY + "position",
                Integer.toString(position),
                KEY + "total",
                Integer.toString(total),
                KEY + "paused",
                Boolean.toString(paused),
                KEY + "since",
                since.toString(),
                KEY + "until",
                until.toString());
    }

    /// Returns whether both tell the same, apart from their times.
    public boolean isSameAs(RunProgress other) {
        return stage == other.stage
                && members.equals(other.members)
                && position == other.position
                && paused == other.paused;
    }

    boolean isAdvancing(Instant now) {
        return !paused && !now.isAfter(until);
    }

    /// Returns whether a job must wait for the run, whose gates have counted on all members. A
    /// paused run lets its cause be mended.
    public boolean refuses(WorkClaim claim, Instant now) {
        return isAdvancing(now)
                && (claim.kind().disturbsRun() || members.stream().anyMatch(claim::involves));
    }

    /// Returns the members in turn and the stage, such as "node2 rebooting, 1 of 3".
    public Phrase headline(Instant now) {
        return members.isEmpty()
                ? activity(now)
                : Phrase.of(
                        "ownwork.run.members", Phrase.firstOf(members, NAMED, ", "), activity(now));
    }

    /// Returns the stage and the position, such as "rebooting, 1 of 3".
    public Phrase activity(Instant now) {
        var doing = Phrase.of("ownwork.stage." + stage.name());
        var state =
                isAdvancing(now)
                        ? doing
                        : Phrase.of(paused ? "ownwork.run.paused" : "ownwork.run.overdue", doing);
        return members.isEmpty()
                ? state
                : Phrase.of("ownwork.run.position", state, position, total);
    }

    /// Returns how far the run has come, for a console that only follows it.
    public Remark account(Instant now) {
        return new Remark(
                isAdvancing(now) ? Tone.NEUTRAL : Tone.CAUTION,
                Phrase.of("ownwork.run", headline(now)),
                done.isEmpty() && waiting.isEmpty()
                        ? Phrase.verbatim("")
                        : Phrase.of("work.run.turns", listed(done), listed(waiting)));
    }

    private static Phrase listed(List<String> names) {
        return names.isEmpty() ? Phrase.of("work.run.none") : Phrase.firstOf(names, LISTED, ", ");
    }

    /// Returns the obstacle of a plan that would interfere with the run.
    public Remark refusal(Instant now) {
        return new Remark(
                Tone.DANGER,
                Phrase.of("ownwork.run.refused", headline(now)),
                Phrase.of("ownwork.run.advice", holder));
    }
}
