@NullMarked
package dev.inlay.component.middleware.internal;

import org.jspecify.annotations.NullMarked;
