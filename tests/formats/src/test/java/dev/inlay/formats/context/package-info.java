/** The context that was stored with events, reminders and workflows. */
@NullMarked
package dev.inlay.formats.context;

import org.jspecify.annotations.NullMarked;
