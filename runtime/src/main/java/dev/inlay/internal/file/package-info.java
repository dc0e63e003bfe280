/** Files whose names come from callers. */
@NullMarked
package dev.inlay.internal.file;

import org.jspecify.annotations.NullMarked;
