/// Provides texts, dates and the pages of the guide in the user's language, and keeps secrets out
/// of texts and logs. Start with [Phrase], a text that [Messages] localizes when it is displayed,
/// and [Remark], which adds a tone to it.
@NullMarked
package dev.pileus.model.text;

import org.jspecify.annotations.NullMarked;
