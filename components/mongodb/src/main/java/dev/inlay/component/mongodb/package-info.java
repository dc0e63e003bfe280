/** State in MongoDB. */
@NullMarked
package dev.inlay.component.mongodb;

import org.jspecify.annotations.NullMarked;
