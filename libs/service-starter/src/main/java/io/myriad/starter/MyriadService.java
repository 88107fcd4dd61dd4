package io.myriad.starter;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.myriad.starter.flags.ServiceFlags;

/** Marks the application class of a service, which enables its flags and the defaults of this starter. */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface MyriadService {
    /** The flags of the service; the class needs a constructor without parameters. */
    Class<? extends ServiceFlags> flags();
}
