package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/// Takes a unit test, or a window test without a cluster, out of the default run. Every CI run
/// includes it, whatever has changed. The same holds for a test with a cluster.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag(Tiers.SLOW)
public @interface Slow {}
