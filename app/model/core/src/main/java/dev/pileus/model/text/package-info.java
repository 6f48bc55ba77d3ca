/// Texts, dates and numbers in the language of the user.
@NullMarked
package dev.pileus.model.text;

import org.jspecify.annotations.NullMarked;
