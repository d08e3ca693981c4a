#!/bin/sh
# A kubectl for RolloutIT. The cluster is a set of files in the working directory. A deleted pod stays ready for some calls while it
# terminates, is then missing, and then exists without being ready.
[ "$1" = --namespace=shop ] || exit 1
shift
for file in *.countdown; do
  [ -e "$file" ] || continue
  pod=${file%.countdown}
  read -r left < "$file"
  echo $((left - 1)) > "$file"
  case $left in
    12) : > "$pod" ;;
    8) echo "new-$pod,2,False," > "$pod" ;;
    0) rm "$file"; [ -e bad-image ] || echo "new-$pod,2,True," > "$pod" ;;
  esac
done
read -r leader < leader
case "$1 $2" in
  'get statefulset') cat statefulset ;;
  'get pod') cat "$3" ;;
  'delete pod')
    [ "$(cat ngrid-? | grep -c 'True,$')" = 3 ] || echo "unsafe" >> deleted
    echo "$3" >> deleted
    sed -i 's/$/now/' "$3"
    echo 16 > "$3.countdown"
    [ ! -e next-leader ] || mv next-leader leader ;;
  exec*)
    if [ "$7" = --may-stop ]; then
      [ -e obstacle ] || exit 0
      cat obstacle
      exit 1
    fi
    [ "$2" = "$leader" ] && echo 'OK   state LEADER' || echo 'OK   state FOLLOWER'
    cat report
    ! grep -q FAIL report ;;
  *) exit 1 ;;
esac
