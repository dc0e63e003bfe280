/** The building block for bindings: calls to external systems, and events from them. */
@NullMarked
package dev.inlay.binding;

import org.jspecify.annotations.NullMarked;
