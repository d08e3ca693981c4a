# Build in the directory of the unpacked distribution:
#
#   docker build -f deployment/Dockerfile -t ngrid .
#
FROM eclipse-temurin:25-jre-noble AS base

# A trial of the distribution has generated a password. This stage removes it, so that no layer of the image contains it.
FROM base AS configuration
COPY etc /opt/ngrid/etc
RUN sed -i -E 's/^karaf *= *generated-[0-9a-f]{32},/#karaf = GENERATED,/' /opt/ngrid/etc/users.properties \
 && chmod 644 /opt/ngrid/etc/users.properties

FROM base

# The health check of compose.yaml needs curl.
RUN command -v curl \
 || { apt-get update && apt-get install -y --no-install-recommends curl && rm -rf /var/lib/apt/lists/*; }

# Group 0 may write the volumes, so that the image also runs with an arbitrary user ID.
RUN useradd --uid 10001 --gid 0 --no-create-home --home-dir /var/lib/ngrid --shell /usr/sbin/nologin ngrid \
 && install -d -o 10001 -g 0 -m 0770 /var/lib/ngrid /backup

COPY bin /opt/ngrid/bin
COPY deploy /opt/ngrid/deploy
COPY --from=configuration /opt/ngrid/etc /opt/ngrid/etc
COPY lib /opt/ngrid/lib
COPY system /opt/ngrid/system
COPY LICENSE NOTICE THIRD-PARTY-NOTICES.txt sbom.cdx.json /opt/ngrid/

ENV KARAF_BASE=/var/lib/ngrid
ENV PATH=/opt/ngrid/bin:$PATH
USER 10001
WORKDIR /var/lib/ngrid
VOLUME /var/lib/ngrid
EXPOSE 5671 7400 8181
ENTRYPOINT ["/opt/ngrid/bin/ngrid-run"]
