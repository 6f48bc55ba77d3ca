package dev.pileus.model.backup.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.model.backup.job.Repositories.Password;
import dev.pileus.model.backup.job.Repositories.Source;
import dev.pileus.model.backup.restic.ResticStore;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.RealRestic;
import dev.pileus.testkit.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
@RealRestic
class RepositoriesTest {
    @TempDir private Path home;

    @Test
    void aScheduleReliesOnNoSecretOfTheSession() throws IOException {
        var location = "restic:" + home.resolve("repository");
        var job = Map.of("PATH", System.getenv("PATH"), "HOME", home.toString());
        var plain = session(job, Map.of("RESTIC_PASSWORD", "sesame"));
        var echo = session(job, Map.of("RESTIC_PASSWORD_COMMAND", "sh -c 'echo sesame'"));
        var indirect =
                session(job, Map.of("RESTIC_PASSWORD_COMMAND", "printenv MINE", "MINE", "sesame"));
        var file = Files.writeString(home.resolve("password"), "sesame").toString();

        assertThatThrownBy(() -> plain.prepareJob(location, job))
                .hasMessageContaining("repository.missing");
        plain.create(location, Optional.empty());
        assertThatThrownBy(() -> plain.prepareJob(location, job))
                .hasMessageContaining("unattended.password");
        assertThatThrownBy(() -> echo.prepareJob(location, job))
                .hasMessageContaining("password.echo");
        assertThat(ResticStore.of(location, home, job).access().saved()).isEmpty();
        assertThat(indirect.prepareJob(location, job)).map(Remark::tone).contains(Tone.DANGER);
        assertThat(session(job, Map.of("RESTIC_PASSWORD_FILE", file)).prepareJob(location, job))
                .isEmpty();
    }

    @Test
    void aChosenPasswordFileOutranksTheEnvironmentAndSurvivesAWrongChoice() throws IOException {
        var location = "restic:" + home.resolve("repository");
        var job = Map.of("PATH", System.getenv("PATH"), "HOME", home.toString());
        var right = Files.writeString(home.resolve("right"), "sesame").toString();
        var wrong = Files.writeString(home.resolve("wrong"), "barley").toString();
        var window = session(job, Map.of("RESTIC_PASSWORD_FILE", wrong));

        window.create(location, Optional.of(new Password(Source.FILE, right)));
        assertThatThrownBy(() ->
                        window.open(location, Optional.of(new Password(Source.TYPED, "barley"))))
                .isInstanceOf(StoreException.class);

        assertThat(window.prepareJob(location, job)).isEmpty();
        assertThat(ResticStore.of(location, home, window.environment()).isInitialized()).isTrue();
        assertThat(ResticStore.of(location, home, job).access().saved())
                .containsExactly(Map.entry("RESTIC_PASSWORD_FILE", right));
    }

    private Repositories session(Map<String, String> base, Map<String, String> more) {
        var all = new HashMap<>(base);
        all.putAll(more);
        return new Repositories(home, all);
    }
}
