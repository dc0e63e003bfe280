/** What all building blocks share: their declaration, their lifecycle, and calls to components. */
@NullMarked
package dev.inlay.internal.block;

import org.jspecify.annotations.NullMarked;
