/// Decoding that the API's readers share with the console. Not offered to other programs.
@NullMarked
package dev.pileus.api.internal;

import org.jspecify.annotations.NullMarked;
