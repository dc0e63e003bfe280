/** The metadata of the runtime. */
@NullMarked
package dev.inlay.metadata;

import org.jspecify.annotations.NullMarked;
