/** Manifests, their validation, and the lifecycle of components. */
@NullMarked
package dev.inlay.internal.component;

import org.jspecify.annotations.NullMarked;
