package dev.pileus.model.join.cloud;

import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.plan.CloudPlan;
import dev.pileus.cloud.preseed.CloudPreseed;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Describes what a cluster build would do, for the review page that the user sees before starting
/// it.
public final class CloudReview {
    private static final int MOST_NAMES = 12;

    private final CloudChoices choices;
    private final CloudSpec spec;
    private final CloudPlan plan;

    public CloudReview(CloudChoices choices) {
        this.choices = choices;
        spec = choices.spec();
        plan = CloudPlan.of(spec, choices.survey());
    }

    /// A disk that will be erased.
    ///
    /// @param description its size, type and model
    /// @param content what it holds
    public record ErasedDisk(String server, String path, Phrase description, Remark content) {}

    public CloudChoices choices() {
        return choices;
    }

    public CloudPlan plan() {
        return plan;
    }

    /// Returns whether the build may start.
    ///
    /// @param confirmed whether the user has agreed to the [#erasures]
    public boolean allowsBuild(boolean confirmed) {
        return plan.obstacles().isEmpty() && (confirmed || plan.erasures().isEmpty());
    }

    /// Returns the disks that will be erased, those with data first.
    public List<ErasedDisk> erasures() {
        return plan.erasures().stream()
                .sorted(
                        Comparator.comparing(
                                one -> one.disk().state() != HostReport.Disk.State.HOLDS_DATA))
                .map(CloudReview::describe)
                .toList();
    }

    /// Returns whether every disk that this plan erases is also erased by `other`, so that the
    /// consent to `other` covers it.
    public boolean erasesNoMoreThan(CloudReview other) {
        return Set.copyOf(other.plan.erasures()).containsAll(plan.erasures());
    }

    public boolean erasesTheSameAs(CloudReview other) {
        return erasesNoMoreThan(other) && other.erasesNoMoreThan(this);
    }

    /// Returns the build's obstacles or, if there are none, the verdict on its fault tolerance,
    /// followed by the cautions.
    public List<Remark> remarks() {
        var cautions = plan.cautions();
        return Stream.concat(
                        choices.obstacles().or(this::verdict).stream(),
                        cautions.isEmpty()
                                ? Stream.empty()
                                : Stream.of(
                                        new Remark(
                                                Tone.CAUTION,
                                                Phrase.of("cloud.cautions"),
                                                NoticeTexts.lines(cautions))))
                .toList();
    }

    /// Returns which failures the planned cluster would survive. The tone is `OK` only if none of
    /// the plan's verdicts is a warning.
    Optional<Remark> verdict() {
        var verdicts = plan.verdicts();
        var tone =
                verdicts.stream().allMatch(one -> one.level() == Notice.Level.INFO)
                        ? Tone.OK
                        : Tone.CAUTION;
        return verdicts.stream()
                .findFirst()
                .map(first ->
                        new Remark(
                                tone,
                                NoticeTexts.of(first),
                                NoticeTexts.lines(verdicts.subList(1, verdicts.size()))));
    }

    public Phrase members() {
        var names =
                spec.members().stream()
                        .map(one ->
                                one.failureDomain().isEmpty()
                                        ? one.name()
                                        : one.name() + " (" + one.failureDomain() + ")")
                        .toList();
        return Phrase.firstOf(names, MOST_NAMES, ", ");
    }

    /// Describes the local storage pool by name and driver; when servers are added, by driver only,
    /// since the existing pool may have any name.
    public Phrase localPool() {
        if (choices.isAddition() && !spec.localDriver().isEmpty()) {
            return Phrase.verbatim(spec.localDriver());
        }
        return spec.localDriver().isEmpty()
                ? Phrase.of("cloud.none")
                : Phrase.of("cloud.review.local", spec.localDriver());
    }

    public Phrase sharedPools() {
        return spec.ceph().map(this::sharedPools).orElse(Phrase.of("cloud.none"));
    }

    private Phrase sharedPools(CloudSpec.Ceph ceph) {
        var pools =
                Phrase.of(
                        "cloud.review.shared",
                        CloudSpec.REMOTE_POOL
                                + (ceph.cephfs() ? ", " + CloudSpec.REMOTE_FS_POOL : ""));
        return choices.isAddition()
                ? pools
                : new Phrase.Joined(
                        "\n",
                        List.of(
                                pools,
                                Phrase.of("cloud.review.healing", healing(ceph.healAfter()))));
    }

    public Phrase network() {
        var network = spec.network();
        var kind = Phrase.of("cloud.kind." + network.kind().name().toLowerCase(Locale.ROOT));
        return network.underlay().isEmpty()
                ? kind
                : new Phrase.Joined(" · ", List.of(kind, Phrase.verbatim(network.underlay())));
    }

    /// Formats the delay before automatic healing, such as `after 5 min`.
    public static Phrase healing(int seconds) {
        return seconds == 0
                ? Phrase.of("cloud.disks.healing.never")
                : Phrase.of("cloud.disks.healing.after", Duration.ofSeconds(seconds));
    }

    public List<Phrase> steps() {
        return plan.steps().stream().map(BuildProgress::title).toList();
    }

    /// Writes the build's settings to a preseed file, and returns the confirmation message for the
    /// user.
    public Remark saveAnswers(Path file) throws IOException {
        Files.writeString(file, CloudPreseed.write(spec, choices.survey()));
        return Remark.neutral("cloud.review.saved", String.valueOf(file.getFileName()));
    }

    private static ErasedDisk describe(CloudPlan.Erasure erasure) {
        var disk = erasure.disk();
        var content =
                disk.reason()
                        .map(why -> new Remark(Tone.DANGER, NoticeTexts.of(why)))
                        .orElse(Remark.neutral("cloud.review.empty"));
        return new ErasedDisk(erasure.member(), disk.path(), DiskTexts.description(disk), content);
    }
}
