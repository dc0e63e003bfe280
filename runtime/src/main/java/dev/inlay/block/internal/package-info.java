/** What the building blocks share that consume events from components. */
@NullMarked
package dev.inlay.block.internal;

import org.jspecify.annotations.NullMarked;
