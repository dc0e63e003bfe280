@NullMarked
package dev.inlay.component.kubernetes.internal;

import org.jspecify.annotations.NullMarked;
