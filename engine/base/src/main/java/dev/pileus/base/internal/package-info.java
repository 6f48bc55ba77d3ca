/// One mechanism for each job that all modules have. Not offered as API.
@NullMarked
package dev.pileus.base.internal;

import org.jspecify.annotations.NullMarked;
