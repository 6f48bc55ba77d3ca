package dev.pileus.runtime.transfer;

import static dev.pileus.runtime.transfer.Trees.census;
import static dev.pileus.runtime.transfer.Trees.sh;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pileus.api.ApiException;
import dev.pileus.domain.transfer.Differences.Pass;
import dev.pileus.domain.transfer.Differences.Sender;
import dev.pileus.runtime.posix.EntryStatus.Timestamp;
import dev.pileus.runtime.posix.EntryStatus.Version;
import dev.pileus.runtime.posix.PathHandle;
import dev.pileus.testkit.Slow;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class TreeDifferencesTest {
    private static final int NEXT_TO_NOTHING = 500;

    @TempDir Path temporary;
    private Path from;
    private Path to;
    private TreeDifferences differences;
    private Sender sender;

    @BeforeEach
    void fill() throws Exception {
        from = Files.createDirectory(temporary.resolve("from"));
        to = Files.createDirectory(temporary.resolve("to"));
        // a clock that is ahead makes every closed file quiet, and a small memory spills the index
        differences =
                new TreeDifferences(
                        temporary, Clock.offset(Clock.systemUTC(), Duration.ofHours(1)), 100);
        sender = differences.toEmpty();
        sh(
                from,
                """
                mkdir -p a/b c empty
                echo one >a/b/f; echo two >c/f; echo three >g
                head -c 1000000 /dev/urandom >big
                truncate -s 100M sparse; echo end >>sparse
                ln a/b/f hard; ln -s /etc/passwd soft; ln -P soft soft2; mkfifo pipe
                printf x >"$(printf 'not\\377utf8')"
                chmod 4751 g; chmod 1777 empty
                setfattr -n user.note -v kept g; setfattr -n user.note -v kept a
                touch -d 2001-02-03T04:05:06.123456789 a/b/f c/f g a .
                touch -d 2001-02-03T04:05:06 "$(printf 'not\\377utf8')"\
                """);
    }

    @AfterEach
    void close() throws IOException, InterruptedException {
        sender.close();
        sh(temporary, "rm -rf from to");
    }

    @Test
    void keepsTheModeOfAnInstanceFolder() throws Exception {
        sh(from, "mkdir rootfs; chmod 777 .");
        sh(to, "chmod 700 .");

        try (var difference = sender.next(from, Pass.LAST)) {
            differences.applyToInstance(to, difference);
        }

        assertThat(to.resolve("rootfs")).isDirectory();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(to)))
                .isEqualTo("rwx------");
    }

    @Test
    void refusesAnInstanceWhoseRootIsALink() throws Exception {
        sh(from, "ln -s a rootfs");

        try (var difference = sender.next(from, Pass.LAST)) {
            assertThatThrownBy(() -> differences.applyToInstance(to, difference))
                    .hasMessageContaining("no root file system");
        }
    }

    @Test
    void sendsAWholeTreeWithoutItsHoles() throws Exception {
        sh(to, "mkdir stale; touch stale/f g");
        sh(from, "head -c 1000000 /dev/zero >big");

        assertThat(pass(Pass.LAST)).isLessThan(1_100_000);

        assertThat(census(to)).isEqualTo(census(from));
        assertThat(Integer.parseInt(sh(to, "du -k sparse | cut -f1").strip())).isLessThan(1000);
        assertThat(Integer.parseInt(sh(to, "du -k big | cut -f1").strip())).isGreaterThan(900);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rm g; rm -r a",
                "mv a z; mv g c/g",
                "mv a/b t; mv c a/b; mv t c",
                "echo ONE >c/f; touch -d 2001-02-03T04:05:06.123456789 c/f",
                "echo more >>hard",
                "ln g 0; ln g zz",
                "rm hard; cp -a a/b/f hard",
                "rm a/b/f",
                "echo new >a/b/new; touch -r g a/b",
                "mkdir a/new; touch -r g a",
                "touch empty/f; chmod 600 a/b/f",
                "cp -a a/b/f t; mv t a/b/f; echo other >a/b/f",
                "rm c/f; ln hard c/f",
                "rm soft soft2; ln -s elsewhere soft; ln -P soft soft2",
                "rm -r a g soft; mkdir g soft; ln -s c a; touch soft/f",
                "rm -r c pipe; echo file >c; echo file >pipe",
                "setfattr -x user.note g a; setfattr -n user.new -v 1 c .",
                "chmod 600 g; chmod 700 a/b",
                "truncate -s 5 big; truncate -s 1M g",
                "dd if=/dev/zero of=big bs=200k seek=1 count=1 conv=notrunc status=none",
                "fallocate --punch-hole --offset 100k --length 300k big",
                "truncate -s 0 big; truncate -s 1000000 big",
                "echo middle | dd of=sparse bs=1M seek=7 conv=notrunc status=none"
            })
    void followsAChange(String change) throws Exception {
        pass(Pass.LIVE);
        sh(from, change);

        assertThat(pass(Pass.LAST)).isLessThan(400_000);

        assertThat(census(to)).isEqualTo(census(from));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "true",
                "echo ONE >hard",
                "chmod 600 a/b/f g; setfattr -n user.note -v other g a",
                "rm a/b/f soft; touch -h soft2; chmod 600 pipe",
                "echo x | dd of=big bs=1 seek=500000 conv=notrunc status=none",
                "echo middle | dd of=sparse bs=1M seek=7 conv=notrunc status=none",
                "truncate -s 200M sparse; truncate -s 5 big"
            })
    void changesATreeOfLinksAndNotItsOriginal(String change) throws Exception {
        pass(Pass.LIVE);
        var before = census(to);
        var links = Files.createDirectory(temporary.resolve("links"));
        assertThat(differences.link(to, links)).isTrue();
        sh(from, change);

        differences.applyToLinks(links, new ByteArrayInputStream(read(from, Pass.LIVE)));

        assertThat(census(links)).isEqualTo(census(from));
        assertThat(census(to)).isEqualTo(before);
        assertThat(Long.parseLong(sh(links, "stat -c %b sparse").strip())).isLessThan(1000);
        sh(temporary, "rm -r links");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo TWO >c/f; touch -r ../from/c/f c/f",
                "setfattr -n user.note -v other a",
                "mv g h",
                "rmdir empty",
                "touch c/backup.yaml"
            })
    void hasAnotherFingerprintAfterAChange(String change) throws Exception {
        pass(Pass.LIVE);
        var before = differences.fingerprint(to).orElseThrow();
        assertThat(differences.fingerprint(to)).contains(before);

        sh(to, change);

        assertThat(differences.fingerprint(to).orElseThrow().exact()).isNotEqualTo(before.exact());
    }

    @Test
    void returnsAFingerprintOnlyOnceTheClockHasPassedTheLastChange() throws Exception {
        var file = to.resolve("f");
        for (var round = 0; round < 20; round++) {
            Files.writeString(file, "text");

            assertThat(differences.fingerprint(to)).isPresent();

            assertThat((FileTime) Files.getAttribute(to, "unix:ctime"))
                    .isGreaterThan((FileTime) Files.getAttribute(file, "unix:ctime"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "echo source >backup.yaml"})
    void resendsWhatTheFingerprintOmits(String record) throws Exception {
        sh(from, record);
        pass(Pass.LIVE);
        sender.suspend();
        var before = differences.fingerprint(to).orElseThrow();
        sh(to, "echo target >backup.yaml; chmod 700 .");
        assertThat(differences.fingerprint(to)).contains(before);

        assertThat(pass(Pass.LIVE)).isLessThan(NEXT_TO_NOTHING);

        assertThat(census(to)).isEqualTo(census(from));
    }

    @Test
    void followsOwnersDevicesAndCapabilities() throws Exception {
        assumeTrue(sh(from, "id -u").strip().equals("0"), "needs root");
        var capability = "setfattr -n security.capability -v 0sAQAAAgAgAAAAAAAAAAAAAAAAAAA= g";
        // a default ACL that grants user 1000 access, which new entries inherit
        var acl = "0sAgAAAAEABwD/////AgAHAOgDAAAEAAUA/////xAABwD/////IAAFAP////8=";
        sh(
                from,
                "mknod null c 1 3; setfattr -n system.posix_acl_default -v %s c; %s"
                        .formatted(acl, capability));
        pass(Pass.LIVE);
        sh(from, "chown 33:34 g a; chown -h 5:6 soft; chmod 4750 g; mv big c; " + capability);

        pass(Pass.LAST);

        assertThat(census(to))
                .isEqualTo(census(from))
                .contains("security.capability", "4750 33:34");
        assertThat(sh(to, "stat -c %t:%T null")).isEqualTo("1:3\n");
    }

    @Test
    void sendsATreeThatIsRenamedDuringThePass() throws Exception {
        pass(Pass.LIVE);
        sh(from, "head -c 8000000 /dev/urandom >big; echo late >c/f");
        var aside = temporary.resolve("aside");

        try (var difference = sender.next(from, Pass.LAST)) {
            Files.move(from, aside);
            differences.apply(to, difference);
        }

        Files.move(aside, from);
        assertThat(census(to)).isEqualTo(census(from));
    }

    @Test
    void findsTheLastByteOfAChunkOfZeros() throws Exception {
        var content = new byte[2 * Wire.CHUNK + 1];
        Files.write(from.resolve("big"), content);
        pass(Pass.LIVE);
        content[Wire.CHUNK - 1] = 1;
        Files.write(from.resolve("big"), content);

        assertThat(pass(Pass.LAST)).isBetween(Wire.CHUNK, Wire.CHUNK + NEXT_TO_NOTHING);
        assertThat(to.resolve("big")).hasBinaryContent(content);
    }

    @Test
    void sendsNextToNothingForAnUnchangedTree() throws Exception {
        pass(Pass.LIVE);

        assertThat(pass(Pass.LIVE)).isLessThan(NEXT_TO_NOTHING);
        assertThat(pass(Pass.LAST)).isLessThan(NEXT_TO_NOTHING);
        assertThat(census(to)).isEqualTo(census(from));
    }

    @Test
    void comparesASnapshotWithTheNextTreeByContent() throws Exception {
        sh(temporary, "cp -a from snapshot");
        apply(read(temporary.resolve("snapshot"), Pass.SNAPSHOT));
        sh(temporary, "rm -r snapshot");
        var inode = Files.getAttribute(to.resolve("big"), "unix:ino");
        sh(from, "echo x | dd of=big bs=1 seek=500000 conv=notrunc status=none");

        assertThat(pass(Pass.LAST)).isBetween(Wire.CHUNK, Wire.CHUNK + NEXT_TO_NOTHING);

        assertThat(census(to)).isEqualTo(census(from));
        assertThat(Files.getAttribute(to.resolve("big"), "unix:ino")).isEqualTo(inode);
    }

    @Test
    void refreshesADescribedTree() throws Exception {
        pass(Pass.LAST);
        sh(to, "echo TWO >c/f; touch -r ../from/c/f c/f; rm hard; mkdir extra; ln g extra/g");
        sh(from, "echo new >new");
        try (var description = differences.describe(to)) {
            sender = differences.to(description);
        }

        assertThat(pass(Pass.LAST)).isLessThan(2000);

        assertThat(census(to)).isEqualTo(census(from));
    }

    @Test
    void findsAWriteToAMappedPageThatChangesNoTime() throws Exception {
        try (var arena = Arena.ofConfined()) {
            MemorySegment page;
            try (var channel =
                    FileChannel.open(
                            from.resolve("big"),
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE)) {
                page = channel.map(FileChannel.MapMode.READ_WRITE, 0, 4096, arena);
            }
            page.fill((byte) 1);
            // applied later, since its sync would make the next write set the time
            var first = read(from, Pass.LIVE);
            page.fill((byte) 2);
            apply(first);
        }

        pass(Pass.LAST);

        assertThat(census(to)).isEqualTo(census(from));
    }

    @Test
    void trustsNoFileThatIsOpenForWritingOrHasJustChanged() throws Exception {
        var now = Instant.now().plusSeconds(3600);
        try (var root = PathHandle.at(from);
                var writer = FileChannel.open(from.resolve("big"), StandardOpenOption.APPEND)) {
            var quiet = new QuietFiles(now);

            assertThat(writer.isOpen()).isTrue();
            assertThat(quiet).rejects(root.status("big").orElseThrow().version());
            assertThat(quiet)
                    .accepts(new Version(1, -7, new Timestamp(now.getEpochSecond() - 3, 0)));
            assertThat(quiet)
                    .rejects(new Version(1, -7, new Timestamp(now.getEpochSecond() - 1, 0)));
        }
    }

    @Test
    void isExactAfterPassesOverATreeInUse() throws Exception {
        differences = new TreeDifferences(temporary, Clock.systemUTC());
        sender = differences.toEmpty();
        var script =
                """
                while [ ! -e ../enough ]; do
                    mv a t; mv c a; mv t c; ln -f g link; echo $$ >>g; rm -f link
                    mkdir -p d/e; echo x >d/e/f; mv d x; ln -s /etc d; rm -r d x
                    head -c 200000 /dev/urandom >big
                done\
                """;
        var writer = new ProcessBuilder("sh", "-ec", script).directory(from.toFile()).start();
        try {
            for (var round = 0; round < 10; round++) {
                pass(Pass.LIVE);
                assertThat(sh(to, "find . -name passwd")).isEmpty();
            }
        } finally {
            Files.createFile(temporary.resolve("enough"));
        }
        assertThat(writer.waitFor()).isZero();

        pass(Pass.LAST);

        assertThat(census(to)).isEqualTo(census(from));
    }

    @Test
    void keepsManyHardLinksAndPathsOfAnyLength() throws Exception {
        sh(from, "mkdir m n; for i in $(seq 100); do echo $i >m/$i; done; ln m/* n");
        sh(
                from,
                "p=$(printf %0200d 0); mkdir d; echo deep >d/f; for i in $(seq 30); do mkdir t; mv d t/$p; mv t d; done");

        pass(Pass.LAST);

        assertThat(sh(to, "find d -name f -execdir cat {} +")).isEqualTo("deep\n");
        sh(temporary, "rm -r from/d to/d; touch -r from to");
        assertThat(census(to)).isEqualTo(census(from));
    }

    @Test
    void listsADirectoryThatExceedsTheBudgetInOrder() throws Exception {
        sh(to, "touch $(seq 100 199)");
        var names = new ArrayList<String>();

        try (var directory = PathHandle.at(to)) {
            new SortedListing(1).each(directory, names::add);
        }

        assertThat(names).isEqualTo(IntStream.range(100, 200).mapToObj(String::valueOf).toList());
    }

    @Test
    void refusesAStreamThatIsCutOffOrDamaged() throws Exception {
        var whole = read(from, Pass.LAST);
        var damaged = whole.clone();
        damaged[whole.length / 2] ^= 1;

        for (var length : new int[] {0, 3, whole.length / 2, whole.length - 1}) {
            assertThatThrownBy(() -> apply(Arrays.copyOf(whole, length)))
                    .isInstanceOf(ApiException.class)
                    .hasMessageContaining("it ended early");
        }
        assertThatThrownBy(() -> apply(damaged)).hasMessageContaining("damaged");
    }

    @Test
    void changesNothingOutsideTheTree() throws Exception {
        sh(temporary, "mkdir outside; touch outside/f; ln -s ../outside to/door");

        for (var directory : new String[] {"door", "..", "door/."}) {
            var bytes = new ByteArrayOutputStream();
            var steps = new DifferenceWriter(bytes);
            steps.enter("", DifferenceWriter.Creation.NONE);
            steps.enter(directory, DifferenceWriter.Creation.NONE);
            steps.remove("f");
            steps.end();
            assertThatThrownBy(() -> apply(bytes.toByteArray()))
                    .isInstanceOf(ApiException.class)
                    .message()
                    .containsAnyOf("another type", "invalid argument");
        }

        assertThat(temporary.resolve("outside/f")).exists();
    }

    @Test
    void failsForAMissingTreeAndSendsNothingAfterwards() {
        assertThatThrownBy(() -> read(temporary.resolve("missing"), Pass.LIVE))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no such file");
        assertThatThrownBy(() -> read(from, Pass.LAST)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void endsItsWalkWhenTheStreamIsClosed() throws Exception {
        sh(from, "head -c 8000000 /dev/urandom >big");
        var stream = sender.next(from, Pass.LIVE);
        assertThat(stream.read()).isNotNegative();

        stream.close();

        assertThatThrownBy(stream::readAllBytes).isInstanceOf(IOException.class);
    }

    /// Sends the source to the target, and returns the size of the difference.
    private int pass(Pass pass) throws IOException, InterruptedException {
        var difference = read(from, pass);
        apply(difference);
        return difference.length;
    }

    private byte[] read(Path folder, Pass pass) throws IOException {
        try (var stream = sender.next(folder, pass)) {
            return stream.readAllBytes();
        }
    }

    private void apply(byte[] difference) throws InterruptedException {
        differences.apply(to, new ByteArrayInputStream(difference));
    }
}
