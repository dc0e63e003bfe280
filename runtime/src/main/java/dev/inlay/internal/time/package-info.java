/** Virtual time, and the threads on which code of the application runs with the context of its own caller alone. */
@NullMarked
package dev.inlay.internal.time;

import org.jspecify.annotations.NullMarked;
