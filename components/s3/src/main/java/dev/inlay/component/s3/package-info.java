/** A binding for S3 and compatible object stores. */
@NullMarked
package dev.inlay.component.s3;

import org.jspecify.annotations.NullMarked;
