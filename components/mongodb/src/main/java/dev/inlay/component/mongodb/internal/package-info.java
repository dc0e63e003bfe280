/** State in MongoDB. */
@NullMarked
package dev.inlay.component.mongodb.internal;

import org.jspecify.annotations.NullMarked;
