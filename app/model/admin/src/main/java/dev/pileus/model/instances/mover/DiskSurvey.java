package dev.pileus.model.instances.mover;

import dev.pileus.base.ShellWords;
import dev.pileus.base.tar.TarEntry;
import dev.pileus.base.tar.TarReader;
import dev.pileus.model.archives.Decompression;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.power.InstanceCommand;
import dev.pileus.model.cluster.InstanceKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/// What a disk holds, as far as its move depends on it.
///
/// @param special whether it has hard links or ACLs, or could not be searched for them
/// @param bytes the size of its files; 0 if that is not known
record DiskSurvey(boolean special, long bytes) {
    static final DiskSurvey UNSEARCHABLE = new DiskSurvey(true, 0);

    private static final Duration SEARCH_LIMIT = Duration.ofHours(1);

    /// A tree that takes longer to measure is not a small one.
    private static final Duration SIZE_LIMIT = Duration.ofSeconds(3);

    /// Prints the first file with an ACL or several names, or else the size. Only GNU's `ls` marks
    /// ACLs. A file that vanishes meanwhile gives `find` the status 1.
    private static final String SEARCH =
            """
            exec 2>/dev/null; export LC_ALL=C
            ls --version | grep -q GNU && find --version >/dev/null || exit 9
            found=$({ find "$tree" -xdev -exec ls -ldnb {} +; echo "end $?"; } |
                grep -Em1 '^(.{10}[+]|[^d].{9}[.]? +([2-9]|[1-9][0-9]+) |end [01]$)') || exit 9
            case $found in end*) du -sxk "$tree" ;; *) echo special ;; esac; exit 0
            """;

    private static final Pattern KIBIBYTES = Pattern.compile("(\\d{1,15})\\s.*", Pattern.DOTALL);

    /// Asks a running container for the size of one of its disks; empty if it cannot tell at once.
    static Optional<Long> size(StepContext context, InstanceKey key, String path) {
        return ask(context, key, "du -sxk " + ShellWords.quoted(path) + " 2>/dev/null", SIZE_LIMIT)
                .flatMap(DiskSurvey::bytes);
    }

    /// Asks a running container when its root directory was made, which a copy from another member
    /// does anew. The time is rounded up to a second.
    static Optional<Instant> arrival(StepContext context, InstanceKey key) {
        return ask(context, key, "stat -c %W /", SIZE_LIMIT)
                .filter(seconds -> seconds.matches("[1-9]\\d{8,11}"))
                .map(seconds -> Instant.ofEpochSecond(Long.parseLong(seconds) + 1));
    }

    /// Lets a running container search a tree; empty if it lacks the tools.
    static Optional<DiskSurvey> inGuest(StepContext context, InstanceKey key, String path) {
        return ask(context, key, "tree=" + ShellWords.quoted(path) + "\n" + SEARCH, SEARCH_LIMIT)
                .flatMap(answer ->
                        answer.equals("special")
                                ? Optional.of(
                                        new DiskSurvey(true, size(context, key, path).orElse(0L)))
                                : bytes(answer).map(bytes -> new DiskSurvey(false, bytes)));
    }

    private static Optional<String> ask(
            StepContext context, InstanceKey key, String script, Duration limit) {
        var result =
                new InstanceCommand(script, limit).run(context.server(), key, context.stopped());
        return Optional.of(result.output()).filter(_ -> result.reason().isEmpty());
    }

    private static Optional<Long> bytes(String answer) {
        var size = KIBIBYTES.matcher(answer);
        return size.matches() ? Optional.of(Long.parseLong(size.group(1)) << 10) : Optional.empty();
    }

    /// Searches an export with its snapshots, up to the first hard link or ACL.
    static DiskSurvey inExport(InputStream archive) throws IOException {
        var plain = Decompression.of(archive);
        var tar = new TarReader(plain);
        long bytes = 0;
        for (var entry = tar.next(); entry.isPresent(); entry = tar.next()) {
            if (entry.get().type() == TarEntry.Type.HARD_LINK || tar.hasAcl()) {
                return new DiskSurvey(true, 0);
            }
            bytes += entry.get().space();
        }
        plain.transferTo(OutputStream.nullOutputStream());
        return new DiskSurvey(false, bytes);
    }
}
