package dev.pileus.model.health.mutes;

import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.files.JsonFormat;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The muted findings of one cluster, in a file that the window and the command line share. A mute
/// ends when it expires, when its finding gets worse, and when a complete check no longer finds it.
/// Every method but [#notice] reads the file, and blocks. Thread-safe.
public final class MuteBook {
    private final Supplier<Path> path;
    private volatile @Nullable MuteFile file;
    private volatile Optional<Phrase> fault = Optional.empty();

    public MuteBook(Path file) {
        this(() -> file);
    }

    private MuteBook(Supplier<Path> path) {
        this.path = path;
    }

    /// Returns the store of a cluster's muted findings. Reads nothing yet.
    ///
    /// @param configuration the console's configuration directory, which need not exist
    public static MuteBook of(Path configuration, ClusterConnection cluster) {
        return new MuteBook(() -> cluster.cluster().locate(name -> fileOf(configuration, name)));
    }

    private static Path fileOf(Path configuration, String name) {
        var id = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
        return configuration.resolve("mutes", id + ".json");
    }

    private synchronized MuteFile file() {
        if (file == null) {
            file = new MuteFile(path.get());
        }
        return file;
    }

    /// Moves the muted findings of a report to [HealthReport#muted], and forgets the mutes that
    /// have ended. If the file cannot be used, nothing is muted and [#notice] says why.
    ///
    /// @param report one that has no mutes applied yet
    public HealthReport apply(HealthReport report) {
        List<Mute> stored = List.of();
        try {
            stored = file().read();
            var ended = ended(stored, report);
            if (!ended.isEmpty()) {
                file().change(mutes -> mutes.stream().filter(one -> !ended.contains(one)).toList());
            }
            fault = Optional.empty();
        } catch (IOException failed) {
            fault = Optional.of(explain(failed));
        }
        return apply(stored, report);
    }

    /// Mutes findings at their current severity and magnitude, and replaces earlier mutes of them.
    ///
    /// @throws IOException if the file cannot be changed; see [#explain]
    public void mute(Collection<Finding> findings, Instant now, Instant until) throws IOException {
        replace(findings, findings.stream().map(one -> Mute.of(one, now, until)).toList());
    }

    /// Ends the mutes of findings.
    ///
    /// @throws IOException if the file cannot be changed; see [#explain]
    public void unmute(Collection<Finding> findings) throws IOException {
        replace(findings, List.of());
    }

    /// Returns a warning if the last [#apply] could not use the file of muted findings, or a
    /// damaged file was moved aside.
    public Optional<Phrase> notice() {
        return fault.or(() ->
                Optional.ofNullable(file)
                        .flatMap(MuteFile::setAside)
                        .map(copy -> Phrase.of("health.mutes.damaged", copy.toString())));
    }

    /// Returns the message for a failure to read or write the file of muted findings.
    public Phrase explain(IOException failure) {
        return failure instanceof JsonFormat.NewerException
                ? Phrase.of("health.mutes.newer", file().path().toString())
                : Phrase.of(
                        "health.mutes.failed", file().path().toString(), ErrorTexts.of(failure));
    }

    private void replace(Collection<Finding> findings, List<Mute> added) throws IOException {
        var keys = findings.stream().map(Mute.Key::of).collect(Collectors.toSet());
        file().change(mutes ->
                Stream.concat(
                                mutes.stream().filter(one -> !keys.contains(one.key())),
                                added.stream())
                        .toList());
    }

    /// Returns the mutes that have expired, or whose finding has got worse or disappeared. A report
    /// that is older than a mute does not end it, and neither does a finding's absence from an
    /// incomplete check.
    private static Set<Mute> ended(List<Mute> mutes, HealthReport report) {
        var now = report.checkedAt();
        var found = new HashMap<Mute.Key, Finding>();
        report.findings().forEach(one -> found.put(Mute.Key.of(one), one));
        var complete =
                report.checks().stream()
                        .filter(report::isComplete)
                        .map(CheckCode::name)
                        .collect(Collectors.toSet());
        return mutes.stream()
                .filter(mute -> !now.isBefore(mute.since()))
                .filter(mute -> {
                    var finding = found.get(mute.key());
                    return finding == null
                            ? complete.contains(mute.code()) || !now.isBefore(mute.until())
                            : !mute.covers(finding, now);
                })
                .collect(Collectors.toSet());
    }

    private static HealthReport apply(List<Mute> mutes, HealthReport report) {
        var byKey = new HashMap<Mute.Key, Mute>();
        mutes.forEach(mute -> byKey.put(mute.key(), mute));
        var shown = new ArrayList<Finding>();
        var muted = new ArrayList<HealthReport.Muted>();
        for (var finding : report.findings()) {
            var mute = byKey.get(Mute.Key.of(finding));
            if (mute != null && mute.covers(finding, report.checkedAt())) {
                muted.add(new HealthReport.Muted(finding, mute.until()));
            } else {
                shown.add(finding);
            }
        }
        return new HealthReport(
                report.checkedAt(),
                shown,
                report.unchecked(),
                report.passed(),
                report.notApplicable(),
                muted,
                report.capacity(),
                report.capacityRows());
    }
}
