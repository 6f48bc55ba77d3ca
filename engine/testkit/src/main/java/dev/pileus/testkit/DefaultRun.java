package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/// Adds an integration test to the default test run, `./pileus test`, which every submitted change
/// waits for. Use it for the client's contract tests on Incus 7 and the Pileus engine, and for one
/// end-to-end UI test per core job, on the engine. Unit tests, and UI tests that need no cluster,
/// are in that run without this annotation, unless they are [Slow].
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag(Tiers.DEFAULT)
public @interface DefaultRun {}
