/// Evidence for verdicts that the released types have no case for. Not API.
@NullMarked
package dev.pileus.model.plan.internal;

import org.jspecify.annotations.NullMarked;
