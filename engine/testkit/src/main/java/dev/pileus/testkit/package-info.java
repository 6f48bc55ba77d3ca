/// Real Incus, LXD and Pileus clusters on this machine as JUnit fixtures, started in seconds and
/// removed completely afterwards.
@NullMarked
package dev.pileus.testkit;

import org.jspecify.annotations.NullMarked;
