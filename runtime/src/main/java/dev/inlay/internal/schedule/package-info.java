/** Jobs and reminders as each scheduler gets them, and the calculation of their due times. */
@NullMarked
package dev.inlay.internal.schedule;

import org.jspecify.annotations.NullMarked;
