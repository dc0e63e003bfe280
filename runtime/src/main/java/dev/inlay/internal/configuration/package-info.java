/** Reads and watches configuration stores. */
@NullMarked
package dev.inlay.internal.configuration;

import org.jspecify.annotations.NullMarked;
