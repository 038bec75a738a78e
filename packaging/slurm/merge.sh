#!/bin/sh
#SBATCH --job-name=dlock-merge
#SBATCH --output=result.txt
#SBATCH --error=merge.log
# Usage: sbatch --dependency=afterany:ARRAY merge.sh FILE [FLAG...], with the arguments that explore.sh had.
exec dlock explore "$@" --merge results/*/part.json
