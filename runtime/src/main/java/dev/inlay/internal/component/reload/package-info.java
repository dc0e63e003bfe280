/** Applies changed manifests to a running runtime. */
@NullMarked
package dev.inlay.internal.component.reload;

import org.jspecify.annotations.NullMarked;
