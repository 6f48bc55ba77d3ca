/// The answers of a set-up as a YAML file, for `cloud init --preseed` and `cloud join --preseed`.
@NullMarked
package dev.pileus.cloud.preseed;

import org.jspecify.annotations.NullMarked;
