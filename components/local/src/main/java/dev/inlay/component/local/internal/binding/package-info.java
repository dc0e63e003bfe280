/** The bindings that need no library: a schedule, HTTP, and a folder. */
@NullMarked
package dev.inlay.component.local.internal.binding;

import org.jspecify.annotations.NullMarked;
