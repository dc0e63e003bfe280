/** The syntax of stored schedules. */
@NullMarked
package dev.inlay.scheduler.internal;

import org.jspecify.annotations.NullMarked;
