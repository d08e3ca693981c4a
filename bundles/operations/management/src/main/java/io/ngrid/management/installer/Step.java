package io.ngrid.management.installer;

/** A part of an installation. Karaf's services declare {@link Exception}. */
interface Step {
    void run() throws Exception;
}
