/** What the APIs and the configuration stores share with the building block. */
@NullMarked
package dev.inlay.configuration.internal;

import org.jspecify.annotations.NullMarked;
