/** What the authors of components implement and receive. */
@NullMarked
package dev.inlay.component;

import org.jspecify.annotations.NullMarked;
