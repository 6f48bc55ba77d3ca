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
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    class A {} | class A { public void f() {} } | A: void f()
                    class A {} | class A { protected int x; } | A: protected int x
                    class A { void f() {} } | class A { protected void f() {} } | A: protected void f()
                    class A {} | class A { public A() {} public A(int x) {} } | A: new(int)
                    class A {} | class A implements Cloneable {} | A: extends Cloneable
                    class A {} | class A { protected static final class B { B() {} } } \
                    | A$B: protected static class
                    """)
    void reportsAnAddition(String before, String after, String expected) throws Exception {
        assertThat(additions(before, after)).containsExactly("sample.Api$" + expected);
    }

    @Test
    void reportsNoAdditionThatCallersCannotReach() throws Exception {
        var after = "class A { int x; private void f() {} static class B { public int y; } }";

        assertThat(additions("class A {}", after)).isEmpty();
    }

    @Test
    void reportsAnAdditionToAnInternalTypeOnlyIfCallersReachIt() throws Exception {
        var offered = "interface A { Hidden.X f(); }";
        var before = withInternals(offered, "class X {} class Y {}");
        var after = withInternals(offered, "class X { public int x; } class Y { public int y; }");

        assertThat(after.additionsSince(before))
                .containsExactly("dev.pileus.sample.internal.Hidden$X: public int x");
    }

    @Test
    void acceptsAnAdditionThatIsListedWithAReason() {
        var reviewed = List.of("# A comment", "", "A: void f() # Scripts need it; see #82.");

        assertThat(Signatures.review(List.of("A: void f()"), reviewed)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"A: void f()", "A: void f() #", "A: void f() #  "})
    void refusesAnEntryWithoutAReason(String entry) {
        assertThat(Signatures.review(List.of("A: void f()"), List.of(entry)))
                .containsExactly("has no reason: " + entry, "is not reviewed: A: void f()");
    }

    @ParameterizedTest
    @ValueSource(strings = {"A # All of it.", "A: void f(int) # Another.", "B: void f() # Moved."})
    void refusesAnEntryThatMatchesNothing(String entry) {
        assertThat(Signatures.review(List.of("A: void f()"), List.of(entry)))
                .containsExactly("matches nothing: " + entry, "is not reviewed: A: void f()");
    }

    @Test
    void leavesOutInternalPackages() throws Exception {
        assertThat(read(compile("sample.internal", "class A {}")).lines()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "interface A { java.util.List<? extends Hidden.X>[] f(); }",
                "class A { protected A(Hidden.X x) {} }",
                "class A { public Hidden.X x; }",
                "interface A extends Hidden.X {}",
                "interface A<T extends Hidden.X> {}"
            })
    void reportsANewLeakAndTheTypesBehindIt(String offered) throws Exception {
        var hidden = "interface X { Y y(); } record Y() {} record Unnamed() {}";
        var before = withInternals("class A { Hidden.X x; }", hidden);
        var after = withInternals(offered, hidden);

        assertThat(after.leaksSince(before))
                .map(leak -> leak.replaceAll(".*Hidden.(\\w+) is named by .*", "$1"))
                .containsExactly("X", "Y");
        assertThat(after.leaksSince(after)).isEmpty();
    }

    @Test
    void reportsABreakOfAnInternalTypeThatCallersReach() throws Exception {
        var offered = "interface A { Hidden.X f(); }";
        var before = withInternals(offered, "record X(Y y) {} enum Y { P } enum Z { P }");
        var after = withInternals(offered, "record X(Y y) {} enum Y { P, Q } enum Z { Q }");

        assertThat(after.breaksSince(before))
                .singleElement()
                .asString()
                .endsWith("Hidden$Y changed or lost: constants(P)");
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

    private List<String> additions(String before, String after) throws Exception {
        var release = Signatures.parse(read(compile("sample", before)).lines());
        return read(compile("sample", after)).additionsSince(release);
    }

    private Signatures withInternals(String offered, String hidden) throws Exception {
        var classes = Files.createTempDirectory(folder, "classes");
        var internal = "dev.pileus.sample.internal";
        compile(classes, "package " + internal + ";", "Hidden", hidden);
        return read(compile(classes, "package sample; import " + internal + ".*;", "Api", offered));
    }

    private Path compile(String packageName, String types) throws IOException {
        var classes = Files.createTempDirectory(folder, "classes");
        return compile(classes, "package " + packageName + ";", "Api", types);
    }

    private Path compile(Path classes, String head, String name, String types) throws IOException {
        var source =
                Files.writeString(
                        folder.resolve(name + ".java"),
                        "%s public interface %s { %s }".formatted(head, name, types));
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
