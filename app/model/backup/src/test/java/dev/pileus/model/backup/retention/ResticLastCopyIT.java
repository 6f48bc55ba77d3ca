package dev.pileus.model.backup.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.base.DurableFiles;
import dev.pileus.model.backup.restic.ResticStore;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.worth.BackupWorth;
import dev.pileus.model.backup.worth.ProofResult;
import dev.pileus.testkit.RealRestic;
import dev.pileus.testkit.ResticRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

@RealRestic
class ResticLastCopyIT extends LastCopyProperty {
    @TempDir private Path directory;
    private ResticRepository repository;

    @BeforeEach
    void createRepository() throws IOException {
        repository = new ResticRepository(directory);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void noOrderOfStepsLosesALastCopy(long seed) throws IOException {
        check(seed, 40, directory);
    }

    @Test
    void anotherComputerKeepsTheCopyThatPassed(@TempDir Path other) throws IOException {
        var here = new StoreScenario(this::store, directory);
        var there =
                new StoreScenario(
                        () -> ResticStore.of(repository.location(), other, repository.variables()),
                        other);
        here.test(
                here.backUp(Capture.Method.PAUSED, "db", "web"), "db", ProofResult.Verdict.PASSED);
        var newer = here.backUp(Capture.Method.PAUSED, "db", "web");
        assertThat(there.prune(1))
                .containsExactly("last", "newest copy of db that passed its test")
                .isEqualTo(there.prune(1));

        here.test(newer, "db", ProofResult.Verdict.PASSED);
        assertThat(there.prune(1)).containsExactly("last", "");
        assertThat(snapshots())
                .hasSize(4)
                .allMatch(snapshot -> snapshot.toString().contains(newer.id()));
    }

    @Test
    void aUsersForgetKeepsTheNewestBackupAfterAThinning() throws IOException {
        var scenario = new StoreScenario(this::store, directory);
        scenario.backUp(Capture.Method.PAUSED, "db", "web");
        var newest = scenario.backUp(Capture.Method.PAUSED, "web");
        scenario.prune(1);

        repository.restic("forget", "--keep-last=1").output();

        assertThat(store().read("latest")).isEqualTo(newest);
    }

    @Test
    void aUsersForgetKeepsTheResultsOfTheBackupsThatItKeeps(@TempDir Path other)
            throws IOException {
        var scenario = new StoreScenario(this::store, directory);
        var good = scenario.backUp(Capture.Method.PAUSED, "db");
        scenario.test(good, "db", ProofResult.Verdict.PASSED);
        var bad = scenario.backUp(Capture.Method.PAUSED, "db");
        scenario.test(bad, "db", ProofResult.Verdict.CHECK_FAILED);
        scenario.test(bad, "db", ProofResult.Verdict.CHECK_FAILED);

        repository.restic("forget", "--keep-last=2").output();

        var elsewhere = ResticStore.of(repository.location(), other, repository.variables());
        assertThat(BackupWorth.read(other, elsewhere).verdict(good, good.items().getFirst()))
                .hasValue(ProofResult.Verdict.PASSED);
    }

    @Override
    BackupStore store() {
        return ResticStore.of(repository.location(), directory, repository.variables());
    }

    private List<JsonNode> snapshots() {
        return Json.mapper()
                .readTree(repository.restic("snapshots", "--json", "--no-lock").output())
                .valueStream()
                .toList();
    }

    @Override
    Set<Archive> archives() {
        var pattern = Pattern.compile("/instances--default--(\\w+).*pileus-backup=(\\w+)");
        return snapshots().stream()
                .map(snapshot ->
                        pattern.matcher(snapshot.path("paths") + " " + snapshot.path("tags")))
                .filter(Matcher::find)
                .map(found -> new Archive(found.group(1), found.group(2)))
                .collect(Collectors.toSet());
    }

    @Override
    void deleteAsUser(Random random) {
        var selection = random.nextInt(3) == 0 ? "--path=/catalog.tar" : "--tag=pileus";
        repository.restic("forget", selection, "--keep-last=" + random.nextInt(1, 3)).output();
    }

    /// Lets only the first few commands that change the repository run.
    @Override
    void killPrune(Retention retention, Random random) throws IOException {
        var bin = Files.createTempDirectory(directory, "bin");
        Files.writeString(bin.resolve("restic.left"), random.nextInt(1, 4) + "\n");
        var script =
                """
                #!/bin/sh
                case $1 in backup | forget | prune)
                    read -r left <"$0.left"
                    [ "$left" -gt 0 ] || kill -9 $$
                    echo $((left - 1)) >"$0.left"
                esac
                exec %s "$@"
                """
                        .formatted(repository.restic().words().getFirst());
        DurableFiles.write(bin.resolve("restic"), script, "rwx------");
        var variables = new HashMap<>(repository.variables());
        variables.put("PATH", bin.toString());
        new StoreScenario(
                        () -> ResticStore.of(repository.location(), directory, variables),
                        directory)
                .prune(retention.policy().last());
    }
}
