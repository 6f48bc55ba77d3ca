package dev.pileus.model.join.cloud;

import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.CloudSpec.Network.Kind;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.plan.CloudPlan;
import dev.pileus.cloud.plan.CloudProposal;
import dev.pileus.cloud.plan.Survey;
import dev.pileus.cloud.plan.SurveyedServer;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The user's storage and network settings for the servers of a cluster build, with the
/// alternatives that those servers support. Each edit returns a copy.
public record CloudChoices(Survey survey, CloudSpec spec) {
    /// The delays that are offered for automatic healing of an offline member, in seconds; 0 for
    /// never.
    public static final List<Integer> HEALING_DELAYS =
            List.of(0, 60, 120, CloudProposal.USUAL_HEAL_AFTER, 900);

    /// Returns the default settings for the surveyed servers, or the settings of an unfinished
    /// cluster build on them.
    public static CloudChoices proposed(Survey survey, String newId) {
        return new CloudChoices(survey, CloudProposal.of(survey, newId));
    }

    /// Carries the settings over to a later survey, perhaps of other servers. Unedited defaults are
    /// computed again. A disk that has changed loses its assignment, and with it the consent to
    /// erase it.
    public CloudChoices forServers(Survey now) {
        var fresh = proposed(now, spec.id());
        if (!fresh.spec.id().equals(spec.id())
                || spec.equals(CloudProposal.of(survey, spec.id()))) {
            return fresh;
        }
        var kept =
                spec.members().stream()
                        .flatMap(earlier ->
                                fresh
                                        .spec
                                        .member(earlier.name())
                                        .map(found -> fresh.carried(earlier, found.address()))
                                        .stream());
        var defaults = fresh.withLocalDriver(spec.localDriver()).withCeph(spec.ceph().isPresent());
        var added =
                defaults.spec.members().stream().filter(one -> spec.member(one.name()).isEmpty());
        return new CloudChoices(now, spec.withMembers(Stream.concat(kept, added).toList()));
    }

    /// Returns the unchanged settings with a new survey of the servers, taken after their build had
    /// failed.
    public CloudChoices afterFailure(Survey now) {
        var names = spec.members().stream().map(CloudSpec.Member::name).collect(Collectors.toSet());
        return new CloudChoices(now.only(names), spec);
    }

    /// Returns whether servers are added to a cluster, whose pools and network are then fixed.
    public boolean isAddition() {
        return survey.existing().isPresent();
    }

    public CloudSpec.Member member(String name) {
        return spec.member(name).orElseThrow();
    }

    public Optional<HostReport> report(String name) {
        return survey.server(name).flatMap(SurveyedServer::report);
    }

    /// Returns why no cluster can be built with these settings; empty if one can.
    public Optional<Remark> obstacles() {
        var obstacles = CloudPlan.of(spec, survey).obstacles();
        return obstacles.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Remark(
                                Tone.DANGER,
                                Phrase.of("cloud.obstacles"),
                                NoticeTexts.firstLines(
                                        obstacles.stream().map(NoticeTexts::of).toList())));
    }

    /// Returns whether a disk that holds data is assigned to a pool without the user's consent to
    /// erase it.
    public boolean lacksConsent() {
        return spec.members().stream()
                .anyMatch(one -> new DiskUses(this, one.name()).lacksConsent());
    }

    /// Returns the storage drivers offered for the local pool; the last entry is the empty string,
    /// for no local pool.
    public List<String> localDrivers() {
        return Stream.concat(CloudProposal.localDrivers(survey).stream(), Stream.of("")).toList();
    }

    /// Returns why each unavailable storage driver is not offered for the local pool, naming one
    /// server that lacks it.
    public List<Remark> missingDrivers() {
        return HostReport.Feature.LOCAL_DRIVERS.stream()
                .flatMap(driver -> CloudProposal.lacking(survey, driver).stream().limit(1))
                .map(why -> new Remark(Tone.NEUTRAL, NoticeTexts.of(why)))
                .toList();
    }

    /// Returns why Ceph is not offered; empty if it is.
    public Optional<Remark> cephObstacle() {
        return reasons(CloudProposal.cephObstacles(survey))
                .map(why -> new Remark(Tone.CAUTION, why));
    }

    /// Returns why CephFS is not offered; empty if it is.
    public Optional<Remark> cephfsObstacle() {
        return reasons(CloudProposal.lacking(survey, HostReport.Feature.CEPHFS))
                .map(why -> new Remark(Tone.CAUTION, why));
    }

    /// Returns why only privileged containers could use CephFS; empty if all can.
    public Optional<Remark> cephfsLimit() {
        return reasons(CloudProposal.cephfsLimits(survey))
                .map(why -> new Remark(Tone.CAUTION, why));
    }

    /// Returns why a kind of network is not offered; empty if it is.
    public Optional<Phrase> networkObstacle(Kind kind) {
        return reasons(CloudProposal.networkObstacles(survey, kind));
    }

    /// Sets the local pool's storage driver. With `dir` or no driver, the disks assigned to the
    /// local pool become unused.
    public CloudChoices withLocalDriver(String driver) {
        var changed = with(spec.withLocalDriver(driver));
        return changed.localTakesDisk()
                ? changed
                : changed.withEach(one -> one.withDisks(Optional.empty(), one.osds()));
    }

    /// Enables Ceph and assigns the free disks to it, or disables Ceph and releases its disks.
    public CloudChoices withCeph(boolean on) {
        if (on == spec.ceph().isPresent()) {
            return this;
        }
        return on
                ? with(spec.withCeph(Optional.of(CloudProposal.defaultCeph(survey))))
                        .withEach(this::withFreeDisksForCeph)
                : with(spec.withCeph(Optional.empty()))
                        .withEach(one -> one.withDisks(one.local(), List.of()));
    }

    public CloudChoices withCephfs(boolean on) {
        return withCephSettings(ceph ->
                new CloudSpec.Ceph(
                        on, ceph.publicNetwork(), ceph.internalNetwork(), ceph.healAfter()));
    }

    /// Sets the delay in seconds before an offline member is healed automatically; 0 for never.
    public CloudChoices withHealing(int seconds) {
        return withCephSettings(ceph ->
                new CloudSpec.Ceph(
                        ceph.cephfs(), ceph.publicNetwork(), ceph.internalNetwork(), seconds));
    }

    public CloudChoices withPublicNetwork(String subnet) {
        return withCephSettings(ceph ->
                new CloudSpec.Ceph(
                        ceph.cephfs(), subnet, ceph.internalNetwork(), ceph.healAfter()));
    }

    public CloudChoices withInternalNetwork(String subnet) {
        return withCephSettings(ceph ->
                new CloudSpec.Ceph(ceph.cephfs(), ceph.publicNetwork(), subnet, ceph.healAfter()));
    }

    public CloudChoices withNetwork(Kind kind) {
        return with(spec.withNetwork(CloudProposal.network(survey, kind)));
    }

    public CloudChoices withUnderlay(String subnet) {
        return with(spec.withNetwork(new CloudSpec.Network(spec.network().kind(), subnet)));
    }

    public CloudChoices withUplink(String server, String parent) {
        return with(server, one -> one.withUplink(parent));
    }

    public CloudChoices withFailureDomain(String server, String domain) {
        return with(server, one -> one.withFailureDomain(domain));
    }

    boolean localTakesDisk() {
        return !spec.localDriver().isEmpty() && !spec.localDriver().equals("dir");
    }

    CloudChoices with(String server, UnaryOperator<CloudSpec.Member> change) {
        return with(spec.with(server, change));
    }

    private CloudChoices with(CloudSpec changed) {
        return new CloudChoices(survey, changed);
    }

    private CloudChoices withEach(UnaryOperator<CloudSpec.Member> change) {
        return with(spec.withMembers(spec.members().stream().map(change).toList()));
    }

    private CloudChoices withCephSettings(UnaryOperator<CloudSpec.Ceph> change) {
        return with(spec.withCeph(spec.ceph().map(change)));
    }

    /// Assigns a member's free disks to Ceph, except the local pool's disk. If that is the only
    /// free disk, Ceph takes it from the local pool.
    private CloudSpec.Member withFreeDisksForCeph(CloudSpec.Member member) {
        var free =
                report(member.name())
                        .map(report -> CloudProposal.freeDisks(survey, report))
                        .orElse(List.of());
        var spare =
                free.stream()
                        .filter(disk ->
                                member.local()
                                        .filter(local -> local.path().equals(disk.path()))
                                        .isEmpty())
                        .toList();
        return spare.isEmpty() && !free.isEmpty()
                ? member.withDisks(Optional.empty(), free)
                : member.withDisks(member.local(), spare);
    }

    private CloudSpec.Member carried(CloudSpec.Member earlier, String address) {
        Predicate<DiskChoice> unchanged =
                choice ->
                        choice.isLoopFile()
                                || report(earlier.name()).stream()
                                        .flatMap(report -> report.disks().stream())
                                        .anyMatch(disk ->
                                                DiskUses.names(choice, disk)
                                                        && disk.identity()
                                                                .equals(choice.identity()));
        return new CloudSpec.Member(
                earlier.name(),
                address,
                earlier.failureDomain(),
                earlier.local().filter(unchanged),
                earlier.osds().stream().filter(unchanged).toList(),
                earlier.uplink());
    }

    private static Optional<Phrase> reasons(List<Notice> obstacles) {
        return obstacles.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        NoticeTexts.firstLines(obstacles.stream().map(NoticeTexts::of).toList()));
    }
}
