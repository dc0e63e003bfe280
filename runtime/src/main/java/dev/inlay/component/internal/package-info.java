/** What the building blocks share about their components. No API. */
@NullMarked
package dev.inlay.component.internal;

import org.jspecify.annotations.NullMarked;
