package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignaturesTest {
    @TempDir Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    class A {} | class B {} | is gone
                    class A {} | final class A {} | extensible
                    class A {} | abstract class A {} | concrete
                    class A {} | class A { public A(int x) {} } | new()
                    class A { public int x; } | class A { int x; } | int x
                    class A { protected void f() {} } | class A {} | void f()
                    class A { public void f() {} } | class A { public final void f() {} } | void f()
                    class A implements Cloneable {} | class A {} | extends Cloneable
                    record A() {} | record A(int x) { public A() { this(0); } } | components
                    record A(int x, int y) {} | record A(int y, int x) {} | components
                    enum A { X } | enum A { X, Y } | constants
                    sealed class A {} final class B extends A {} | sealed class A {} \
                    final class B extends A {} final class C extends A {} | permits
                    interface A {} | interface A { void f(); } | requires f()
                    interface A {} | interface A extends Runnable {} | requires run()
                    interface A { default void f() {} } | interface A { void f(); } | requires f()
                    interface A { void f(); } | interface A { void f() throws Exception; } | void f()
                    interface A { Class<Long> f(); } | interface A { Class<Byte> f(); } | Class<Long>
                    """)
    void reportsABreak(String before, String after, String expected) throws Exception {
        assertThat(breaks(before, after)).anyMatch(line -> line.contains(expected));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    class A { int x; } | class A { public void f() {} } class B {}
                    interface A { void f(); } | interface A { default void f() {} default void g() {} }
                    interface A { void f(); } | interface A extends B {} interface B { void f(); }
                    """)
    void acceptsACompatibleChange(String before, String after) throws Exception {
        assertThat(breaks(before, after)).isEmpty();
    }

    @Test
    void leavesOutInternalPackages() throws Exception {
        assertThat(read(compile("sample.internal", "class A {}")).lines()).isEmpty();
    }

    @Test
    void readsAJarLikeAFolder() throws Exception {
        var classes = compile("sample", "record A(int x) {}");
        var jar = folder.resolve("sample.jar");
        run("jar", "cf", jar.toString(), "-C", classes.toString(), ".");

        assertThat(read(jar).lines()).isNotEmpty().isEqualTo(read(classes).lines());
    }

    private List<String> breaks(String before, String after) throws Exception {
        var release = Signatures.parse(read(compile("sample", before)).lines());
        return read(compile("sample", after)).breaksSince(release);
    }

    private Path compile(String packageName, String types) throws IOException {
        var classes = Files.createTempDirectory(folder, "classes");
        var source =
                Files.writeString(
                        folder.resolve("Api.java"),
                        "package %s; public interface Api { %s }".formatted(packageName, types));
        run(
                "javac",
                "-proc:none",
                "-cp",
                classes.toString(),
                "-d",
                classes.toString(),
                source.toString());
        return classes;
    }

    private static void run(String tool, String... arguments) {
        assertThat(
                        ToolProvider.findFirst(tool)
                                .orElseThrow()
                                .run(System.out, System.err, arguments))
                .isZero();
    }

    private static Signatures read(Path classes) throws Exception {
        try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            return Signatures.of(classes, loader);
        }
    }
}
