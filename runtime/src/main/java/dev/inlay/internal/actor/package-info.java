/** What the runtime and the control plane both know about actors. No API. */
@NullMarked
package dev.inlay.internal.actor;

import org.jspecify.annotations.NullMarked;
