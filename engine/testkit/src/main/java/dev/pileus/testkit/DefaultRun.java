package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/// Adds an integration test to `./pileus test`, which every submission waits for. It is for the
/// client contract on Incus 7 and our engine, and for one window journey per job. Unit tests, and
/// window tests that need no cluster, are in that run without it.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag(Tiers.DEFAULT)
public @interface DefaultRun {}
