package io.ngrid.node.osgi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.PeerAddress;
import io.ngrid.api.TlsVerify;
import io.ngrid.spi.tls.CertificateNames;
import io.ngrid.spi.tls.Pem;
import io.ngrid.spi.tls.SetupFile;
import io.ngrid.spi.tls.TlsFiles;
import io.ngrid.spi.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The changes that a setup file makes to a node's configuration.
 *
 * @param settings the new values other than paths, by key
 * @param credentials the files to write, by the key that names them
 */
record SetupPlan(Map<String, String> settings, Map<String, Credential> credentials) {
    private static final String TRUSTED = "tls.trusted";

    /** @param path relative to Karaf's etc */
    record Credential(String path, String pem) {}

    /** A node without peers takes everything from the file. */
    static SetupPlan forNewNode(SetupFile setup) throws CertificateEncodingException {
        List<PeerAddress> peers = setup.peers();
        long addresses = peers.stream()
                .map(peer -> new PeerAddress(null, peer.host(), peer.port()))
                .distinct()
                .count();
        if (addresses < peers.size()) {
            throw new ConfigurationException(
                    "two of the nodes " + setup.peerList()
                            + " have the same address. Run ngrid-tls-init again with different ports, as in node-1@127.0.0.1:7401");
        }
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("node.id", setup.node().value());
        settings.put("host", setup.self().host());
        settings.put("port", String.valueOf(setup.self().port()));
        settings.put("peers", peers.size() == 1 ? "" : setup.peerList());
        settings.put("insecure", "false");
        return new SetupPlan(settings, credentials(setup));
    }

    /**
     * A member takes only the credentials, because a file that renews them may list other ports or fewer nodes.
     *
     * @throws ConfigurationException if the other members would refuse the node afterwards
     */
    static SetupPlan forMember(SetupFile setup, NGridConfig config) throws CertificateEncodingException {
        if (!setup.node().equals(config.nodeId())) {
            throw new ConfigurationException("the file is for " + setup.node() + ", but this node is "
                    + config.nodeId() + " and belongs to a cluster. Apply " + config.nodeId() + SetupFile.SUFFIX
                    + " here");
        }
        requireHosts(setup, config, Stream.of(config.host()));
        Map<String, Credential> credentials = credentials(setup);
        if (config.tls().isOn()) {
            if (checkRenewal(setup, config)) {
                credentials.remove(TRUSTED); // during a rotation, it has a second authority
            }
        } else if (!config.insecure()) {
            throw new ConfigurationException(
                    "this node's cluster runs without TLS, and the node would lose contact with it."
                            + " Set insecure = true on this node until all nodes have TLS; see docs/operate/tls.md");
        }
        return new SetupPlan(Map.of(), credentials);
    }

    /** Returns false if the current files are lost or damaged, so that there is nothing to compare or to keep. */
    private static boolean checkRenewal(SetupFile setup, NGridConfig config) {
        Set<X509Certificate> trusted;
        X509Certificate current;
        try {
            TlsFiles files = TlsFiles.read(TlsSettings.of(config.tls()));
            trusted = files.trusted();
            current = files.keyEntry().chain().getFirst();
        } catch (IOException e) {
            return false;
        }
        if (!trusted.contains(setup.authority())) {
            throw new ConfigurationException(
                    "the certificate was issued by " + CertificateNames.subject(setup.authority())
                            + ", which is not in tls.trusted = " + config.tls().trusted()
                            + ", so the other nodes would refuse it. Run ngrid-tls-init on the directory of the current"
                            + " authority, or first add the new one to tls.trusted on all nodes");
        }
        requireHosts(
                setup,
                config,
                config.peers().stream().map(PeerAddress::host).filter(host -> CertificateNames.lists(current, host)));
        return true;
    }

    private static void requireHosts(SetupFile setup, NGridConfig config, Stream<String> hosts) {
        List<String> missing = hosts.filter(host -> !CertificateNames.lists(setup.certificate(), host))
                .distinct()
                .toList();
        if (config.tls().verify() == TlsVerify.ADDRESS && !missing.isEmpty()) {
            throw new ConfigurationException("the certificate is for " + CertificateNames.hosts(setup.certificate())
                    + ", but the other nodes know this one as " + String.join(" and ", missing)
                    + ". Run ngrid-tls-init again with all addresses of " + setup.node());
        }
    }

    private static Map<String, Credential> credentials(SetupFile setup) throws CertificateEncodingException {
        Map<String, Credential> files = new LinkedHashMap<>();
        files.put("tls.key", new Credential("tls/key.pem", Pem.of(setup.key())));
        files.put("tls.certificate", new Credential("tls/certificate.pem", Pem.of(List.of(setup.certificate()))));
        files.put(TRUSTED, new Credential("tls/trusted.pem", Pem.of(List.of(setup.authority()))));
        return files;
    }

    /** All new values, as the node receives them from Karaf. */
    Map<String, String> values(Path etc) {
        Map<String, String> values = new LinkedHashMap<>(settings);
        credentials.forEach((key, file) -> values.put(key, etc + "/" + file.path()));
        return values;
    }

    /** All new values for the configuration file, where a variable lets the operator move the container. */
    Map<String, String> lines() {
        return values(Path.of("${karaf.etc}"));
    }
}
