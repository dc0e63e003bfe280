/** The log lines of the applications, and the search in them. */
@NullMarked
package dev.inlay.dashboard.internal.log;

import org.jspecify.annotations.NullMarked;
