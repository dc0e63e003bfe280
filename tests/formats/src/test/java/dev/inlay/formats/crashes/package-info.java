/** Failed tasks, and the counts of crashes. */
@NullMarked
package dev.inlay.formats.crashes;

import org.jspecify.annotations.NullMarked;
