package dev.pileus.testkit;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PileusScriptTest {
    @TempDir private Path root;

    @Test
    void refusesAnEngineThatIsOlderThanASourceOfItsOwnModules() throws IOException {
        var script = root.resolve("pileus");
        write("engine/domain/src/main/java/Pool.java", 10);
        write("engine/server/target/app/pileus-domain-1.0-SNAPSHOT.jar", 20);
        write("engine/server/target/packaged", 20);
        write("engine/domain/src/test/java/PoolTest.java", 30);
        write("engine/bench/src/main/java/Rates.java", 30);
        assertThatCode(() -> PileusScript.requireCurrentEngine(script, "target"))
                .doesNotThrowAnyException();

        write("engine/domain/src/main/java/Pool.java", 30);

        assertThatIllegalStateException()
                .isThrownBy(() -> PileusScript.requireCurrentEngine(script, "target"))
                .withMessageContainingAll("Pool.java changed", "mvn package");
    }

    private void write(String name, int second) throws IOException {
        var file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(Files.writeString(file, ""), FileTime.fromMillis(second * 1000L));
    }
}
