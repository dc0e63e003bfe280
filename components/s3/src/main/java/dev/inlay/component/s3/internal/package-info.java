/** A binding for S3 and compatible object stores. */
@NullMarked
package dev.inlay.component.s3.internal;

import org.jspecify.annotations.NullMarked;
