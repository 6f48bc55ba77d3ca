/// Developer tools (benchmarks, guide screenshots, man page generation), which are not shipped in
/// any distribution package.
@NullMarked
package dev.pileus.tooling;

import org.jspecify.annotations.NullMarked;
