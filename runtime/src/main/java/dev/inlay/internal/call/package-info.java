/** Calls of the application's methods for background work: jobs, reminders, listeners, bindings and activities. */
@NullMarked
package dev.inlay.internal.call;

import org.jspecify.annotations.NullMarked;
