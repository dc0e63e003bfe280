/** How the data and the attributes of events are written in messages. */
@NullMarked
package dev.inlay.internal.event;

import org.jspecify.annotations.NullMarked;
