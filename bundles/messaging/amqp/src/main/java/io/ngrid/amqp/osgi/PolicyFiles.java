package io.ngrid.amqp.osgi;

import io.ngrid.spi.gateway.Policies;
import io.ngrid.spi.gateway.Policy;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Declaration;
import io.ngrid.spi.settings.Declaration.Version;
import io.ngrid.spi.settings.DeclaredFiles;
import io.ngrid.spi.settings.MergedDeclarations;
import io.ngrid.spi.settings.Settings;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;

/** The files {@code io.ngrid.policy-*.cfg}, whose name is their pattern. */
final class PolicyFiles extends DeclaredFiles<Policy> {
    private final Consumer<Policies> target;

    /** The filter includes near misses such as {@code io.ngrid.policies}, which would otherwise be ignored. */
    PolicyFiles(BundleContext context, Consumer<Policies> target) {
        super(context, "policy", "(service.pid=io.ngrid.polic*)", false);
        this.target = target;
    }

    @Override
    protected Policy read(String pid, ConfigFile file, @Nullable Policy previous) {
        MergedDeclarations.refuse(file);
        return Policy.read(file);
    }

    @Override
    protected @Nullable String name(String pid, ConfigFile file) {
        return file.read("pattern", Settings.PATTERN);
    }

    @Override
    protected String conflict(String name, Version<Policy> file, Version<Policy> first) {
        return file.file().source() + ": " + first.file().source()
                + " has the same pattern, and applies instead; remove one file, or change its pattern";
    }

    @Override
    protected void apply(Map<String, Declaration<Policy>> declarations) {
        Policies all = Policies.NONE;
        for (Declaration<Policy> each : declarations.values()) {
            all = each.first().map(Version::content).map(all::with).orElse(all);
        }
        target.accept(all);
    }
}
