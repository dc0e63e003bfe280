/** How the failures of jobs and reminders are handled and reported. */
@NullMarked
package dev.inlay.scheduler;

import org.jspecify.annotations.NullMarked;
