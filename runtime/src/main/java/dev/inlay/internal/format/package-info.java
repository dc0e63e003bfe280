/** The versions of stored formats. */
@NullMarked
package dev.inlay.internal.format;

import org.jspecify.annotations.NullMarked;
